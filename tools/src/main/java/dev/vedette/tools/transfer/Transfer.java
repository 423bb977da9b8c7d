package dev.vedette.tools.transfer;

import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.transfer.report.ClosingReport;
import dev.vedette.tools.transfer.report.Findings;

/** The work of each step for one kind of source and target. {@link Pipeline} calls the methods in this order. */
interface Transfer {

    /** Finds everything that can be known beforehand, and changes neither side. */
    void check(Findings findings) throws ToolException;

    /** Preserves the data that will be replaced. */
    void keep() throws ToolException;

    void copy() throws ToolException;

    /** Makes the source refuse writes. */
    void fence() throws ToolException;

    /** Returns only if the target has the source's data and would keep it after a restart, or the operator has waived that. */
    void verify() throws ToolException;

    /** Reverts temporary changes and describes both sides. Runs after any outcome, and no signal interrupts it. */
    void finish(boolean succeeded, ClosingReport report);
}
