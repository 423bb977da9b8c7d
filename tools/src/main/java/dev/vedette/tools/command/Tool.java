package dev.vedette.tools.command;

import dev.vedette.tools.host.ToolProcess;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The output streams and exit statuses that the commands share. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        usageHelpWidth = 100,
        exitCodeOnExecutionException = ToolException.FAILED,
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Success",
            "1:The data is damaged, unsupported or different, or a migration source has problems",
            "2:Invalid arguments",
            "3:A file, network or server error",
            "4:Refused as unsafe or impossible; nothing was changed"
        })
public abstract class Tool implements Callable<Integer> {

    @Spec
    private @Nullable CommandSpec spec;

    private @Nullable Consumer<Consumer<String>> signalSource;

    /** Runs the command and returns its exit status. */
    protected abstract int run(PrintWriter out) throws ToolException;

    @Override
    public final Integer call() {
        StatusLine.drawOn(spec().commandLine().getErr());
        try {
            requireFileNames();
            return run(new EscapingWriter(spec().commandLine().getOut()));
        } catch (ToolException failure) {
            return report(failure);
        } catch (OutOfMemoryError full) {
            return report(ToolException.outOfMemory());
        }
    }

    /** Other programs take "-" for standard input or output. These commands verify a file before they use or publish it. */
    private void requireFileNames() throws ToolException {
        for (CommandLine.Model.PositionalParamSpec parameter : spec().positionalParameters()) {
            if (List.of(parameter.auxiliaryTypes()).contains(Path.class)
                    && parameter.originalStringValues().contains("-")) {
                throw ToolException.usage(parameter.paramLabel()
                        + " cannot be standard input or standard output; specify a path, or ./- for that name");
            }
        }
    }

    /** Prints the failure to standard error and returns its exit status. */
    public final int report(ToolException failure) {
        err().println("vedette " + commandName() + ": " + failure.getMessage());
        return failure.status();
    }

    /** Prints the text to standard output, and also to standard error if the former has failed, as a closed pipe does. */
    public final void printReliably(PrintWriter out, String text) {
        out.println(text);
        // picocli's writer does not see the errors of System.out, which swallows them.
        if (out.checkError() || System.out.checkError()) {
            err().println(text);
        }
    }

    /** Returns standard error. */
    protected final PrintWriter err() {
        return new EscapingWriter(spec().commandLine().getErr());
    }

    /** Returns the command's name as typed after {@code vedette}. */
    public String commandName() {
        return spec().name();
    }

    /** Returns the options and parameters as they were given. */
    public final CommandLine.ParseResult arguments() {
        return spec().commandLine().getParseResult();
    }

    /** Lets a program that runs this command signal it. {@code source} receives the handler of {@link #onStopSignal}. */
    public final void useSignals(Consumer<Consumer<String>> source) {
        signalSource = source;
    }

    /** Passes INT, TERM and HUP to the handler. Inside a program other than {@code vedette}, the process keeps its own handlers. */
    public final void onStopSignal(Consumer<String> handler) {
        if (signalSource != null) {
            signalSource.accept(handler);
        } else if (spec().root().name().equals("vedette")) {
            ToolProcess.get().onStopSignal(handler);
        }
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec, "injected by picocli");
    }
}
