package harness.cluster;

/** Something that can happen next, and that commands name by a number: a message in flight, or a timer. */
interface Pending {
    /** Returns the process that would handle it, or null. */
    Node handler();

    /** Returns true if a new cluster is not at rest before it has happened. */
    boolean isDue();

    /** Lets it happen. */
    void take();

    /** Reacts to the end of a process. */
    void ended(Node node);
}
