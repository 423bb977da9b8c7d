package dev.vedette.tools.host;

/** Receives the findings about the source of a migration. */
public interface SourceFindings {

    /** Reports something that would not work after the migration. */
    void problem(String text);

    /** Reports a step that the operator must not forget, or a harmless difference. */
    void note(String text);

    /** Reports a fact under a label. */
    void print(String label, String text);
}
