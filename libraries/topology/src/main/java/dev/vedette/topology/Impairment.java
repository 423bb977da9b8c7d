package dev.vedette.topology;

/** A cause for which a responsive node refuses or delays writes as a master. The names are sent in reports. */
public enum Impairment {
    DISK("disk_error", "cannot save its data", "Check whether its disk is full, hung or read-only"),
    MEMORY("out_of_memory", "is out of memory", "Raise maxmemory, add memory or delete keys"),
    SCRIPT("busy_script", "is blocked by a script", "Use SCRIPT KILL, FUNCTION KILL or SHUTDOWN NOSAVE");

    /** The name used in INFO. */
    public final String code;

    /** Completes a sentence whose subject is the node. */
    public final String symptom;

    private final String remedy;

    Impairment(String code, String symptom, String remedy) {
        this.code = code;
        this.symptom = symptom;
        this.remedy = remedy;
    }

    /** Returns the symptom and the remedy, without a final period. */
    public String advice(String subject) {
        return subject + " " + symptom + ". " + remedy;
    }
}
