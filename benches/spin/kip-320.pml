/* KIP-320 with 3 replicas, logs of 2 records, 2 records and leader epochs 0 to 2, for SPIN: the same states as
   `sim_specs::replication`. It checks StrongIsr and WeakIsr in each state.
     spin -a kip-320.pml && gcc -O2 -DNOREDUCE -DSAFETY -o pan pan.c && ./pan -m10000 -w21 */

/* Leaders and epochs count from 1, and 0 is none. A record is 4 times its ID plus its epoch. An ISR has a bit for each replica. */
byte length[3], first[3], second[3];       /* the logs */
byte hw[3], epoch[3], leader[3], isr[3];   /* the views of the replicas */
byte asked_leader[3], asked_isr[3];        /* the requests, by epoch */
byte written, decided, quorum_leader, quorum_isr = 7;

#define IN(set, r) ((set) >> r & 1)
#define LEADS(r) (leader[r] == r + 1)
#define FOLLOWS(f, l) (LEADS(l) && leader[f] == l + 1 && epoch[f] == epoch[l])
#define TRULY_LEADS(l) (quorum_leader == l + 1 && LEADS(l) && epoch[l] == decided)
#define AT(r, offset) (offset == 0 -> first[r] : second[r])
#define APPEND(r, record) if :: length[r] == 0 -> first[r] = record :: else -> second[r] = record fi; length[r]++
#define DECIDE asked_leader[decided] = quorum_leader; asked_isr[decided] = quorum_isr; decided++
#define APPLY(r, e) epoch[r] = e + 1; leader[r] = asked_leader[e]; isr[r] = asked_isr[e]
#define HOLDS(l, m) (!IN(isr[l], m) || (FOLLOWS(m, l) && length[m] > hw[l]))

#define HAS(set, l, m) (!IN(set, m) || (length[m] >= hw[l] && first[m] == first[l] && (hw[l] == 1 || second[m] == second[l])))
#define KEEPS(set, l) (!LEADS(l) || hw[l] == 0 || set == 0 || (length[l] >= hw[l] && HAS(set, l, 0) && HAS(set, l, 1) && HAS(set, l, 2)))
#define SAFE(l) (KEEPS(quorum_isr, l) && KEEPS(isr[l], l))

#define LEADER_OF(r, e) \
    :: d_step { asked_leader[e] == r + 1 && epoch[r] <= e -> APPLY(r, e) }

#define FOLLOWER_OF(f, l, e) \
    :: d_step { asked_leader[e] == l + 1 && epoch[f] <= e && LEADS(l) && epoch[l] == e + 1 -> \
        if \
        :: length[f] == 2 && second[f] == second[l] -> skip \
        :: else -> second[f] = 0; if :: length[f] > 0 && first[f] == first[l] -> length[f] = 1 :: else -> first[f] = 0; length[f] = 0 fi \
        fi; \
        hw[f] = (hw[f] < length[f] -> hw[f] : length[f]); APPLY(f, e) }

#define PAIR(f, l) \
    FOLLOWER_OF(f, l, 0) FOLLOWER_OF(f, l, 1) FOLLOWER_OF(f, l, 2) \
    :: d_step { TRULY_LEADS(l) && IN(isr[l], f) && (!FOLLOWS(f, l) || length[f] < length[l]) -> \
        isr[l] = isr[l] & ~(1 << f); quorum_isr = isr[l] } \
    :: d_step { TRULY_LEADS(l) && !IN(isr[l], f) && FOLLOWS(f, l) && length[f] >= hw[l] \
        && (hw[l] == length[l] || AT(l, hw[l]) % 4 == epoch[l]) -> isr[l] = isr[l] | 1 << f; quorum_isr = isr[l] } \
    :: d_step { FOLLOWS(f, l) && length[f] < length[l] -> APPEND(f, AT(l, length[f])); hw[f] = (hw[l] < length[f] -> hw[l] : length[f]) }

#define REPLICA(r) \
    LEADER_OF(r, 0) LEADER_OF(r, 1) LEADER_OF(r, 2) \
    :: d_step { decided < 3 && (quorum_leader == r + 1 || IN(quorum_isr, r)) -> \
        if :: quorum_leader != r + 1 || quorum_isr != 1 << r -> quorum_isr = quorum_isr & ~(1 << r) :: else fi; \
        quorum_leader = (quorum_leader == r + 1 -> 0 : quorum_leader); DECIDE } \
    :: d_step { decided < 3 && IN(quorum_isr, r) && quorum_leader != r + 1 -> quorum_leader = r + 1; DECIDE } \
    :: d_step { LEADS(r) && written < 2 && length[r] < 2 -> APPEND(r, 4 * written + epoch[r]); written++ } \
    :: d_step { LEADS(r) && hw[r] < length[r] && HOLDS(r, 0) && HOLDS(r, 1) && HOLDS(r, 2) -> hw[r]++ }

active proctype protocol() {
end:
    do
    :: d_step { !(SAFE(0) && SAFE(1) && SAFE(2)) -> assert(false) }
    REPLICA(0) REPLICA(1) REPLICA(2)
    PAIR(0, 1) PAIR(0, 2) PAIR(1, 0) PAIR(1, 2) PAIR(2, 0) PAIR(2, 1)
    od
}
