/* Two-phase commit with eight resource managers, for SPIN: the same states as `sim_specs::two_phase_commit`.
     spin -a two-phase-commit.pml && gcc -O2 -DNOREDUCE -DSAFETY -o pan pan.c && ./pan -m10000 -w22 */
byte manager[8]; /* 0 working, 1 prepared, 2 committed, 3 aborted */
byte decision;   /* 0 none, 1 commit, 2 abort */
short sent, received; /* the managers that have sent "prepared", and those that the coordinator knows */
bit commit, abort;    /* the messages of the coordinator */

#define MANAGER(k) \
    :: d_step { decision == 0 && (sent & (1 << k)) && !(received & (1 << k)) -> received = received | (1 << k) } \
    :: d_step { manager[k] == 0 -> manager[k] = 1; sent = sent | (1 << k) } \
    :: d_step { manager[k] == 0 -> manager[k] = 3 } \
    :: d_step { commit && manager[k] != 2 -> manager[k] = 2 } \
    :: d_step { abort && manager[k] != 3 -> manager[k] = 3 }

active proctype protocol() {
end:
    do
    :: d_step { decision == 0 && received == 255 -> decision = 1; commit = 1 }
    :: d_step { decision == 0 -> decision = 2; abort = 1 }
    MANAGER(0) MANAGER(1) MANAGER(2) MANAGER(3) MANAGER(4) MANAGER(5) MANAGER(6) MANAGER(7)
    od
}
