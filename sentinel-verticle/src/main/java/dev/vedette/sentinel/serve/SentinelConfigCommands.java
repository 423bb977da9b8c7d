package dev.vedette.sentinel.serve;

import dev.vedette.commands.ReplyValues;
import dev.vedette.config.Directives;
import dev.vedette.config.ParsedValue;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.sentinel.decide.Timer;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Glob;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements SENTINEL CONFIG and SENTINEL DEBUG, which manage the sentinel-wide options. */
final class SentinelConfigCommands {

    private final SentinelAccess access;

    SentinelConfigCommands(SentinelAccess access) {
        this.access = access;
    }

    void config(SentinelCall call) {
        if (call.word(2).equalsIgnoreCase("set") && call.size() >= 5) {
            configSet(call);
        } else if (call.word(2).equalsIgnoreCase("get") && call.size() >= 4) {
            configGet(call, call.words().subList(3, call.size()));
        } else {
            call.answer(ReplyValues.error("Only SENTINEL CONFIG GET <param> [<param> <param> ...] / SET <param> <value>"
                    + " [<param> <value> ...] are supported."));
        }
    }

    private Map<String, String> options() {
        SentinelSettings settings = access.settings();
        Map<String, String> options = new LinkedHashMap<>();
        options.put("resolve-hostnames", settings.resolveHostnames() ? "yes" : "no");
        options.put("announce-hostnames", settings.announceHostnames() ? "yes" : "no");
        options.put("announce-ip", settings.announceIp());
        options.put("announce-port", String.valueOf(settings.announcePort()));
        options.put("sentinel-user", Objects.requireNonNullElse(settings.sentinelUser(), ""));
        options.put("sentinel-pass", Objects.requireNonNullElse(settings.sentinelPass(), ""));
        options.put("loglevel", access.config().logLevel());
        return options;
    }

    private void configGet(SentinelCall call, List<String> patterns) {
        ReplyValues.Fields fields = new ReplyValues.Fields();
        options().forEach((name, value) -> {
            if (patterns.stream().anyMatch(pattern -> Glob.matches(pattern, name, true))) {
                fields.put(name, value);
            }
        });
        call.answer(fields.build());
    }

    /** Applies all pairs or none. */
    private void configSet(SentinelCall call) {
        SentinelSettings settings = access.settings();
        Map<String, String> given = new HashMap<>();
        for (int i = 3; i < call.size(); i += 2) {
            String option = ByteText.lower(call.word(i));
            if (!options().containsKey(option)) {
                call.answer(ReplyValues.error("Invalid argument '" + call.word(i) + "' to SENTINEL CONFIG SET"));
                return;
            }
            if (i + 1 == call.size()) {
                call.answer(ReplyValues.error("Missing argument '" + call.word(i) + "' value"));
                return;
            }
            String value = call.word(i + 1);
            if (given.put(option, value) != null) {
                call.answer(ReplyValues.error("Duplicate argument '" + call.word(i) + "' to SENTINEL CONFIG SET"));
                return;
            }
            if (option.equals("announce-ip") && SentinelArguments.hasControlCharacters(value)) {
                call.answer(SentinelArguments.controlCharactersIn("'announce-ip'"));
                return;
            }
            if (!isValid(option, value)) {
                call.answer(ReplyValues.error(
                        "Invalid value '" + value + "' to SENTINEL CONFIG SET '" + call.word(i) + "'"));
                return;
            }
            settings = settings.with(option, value);
        }
        access.use(settings);
        Optional.ofNullable(given.get("loglevel")).map(ByteText::lower).ifPresent(access::setLogLevel);
        StateMachineRequests.ask(access, call, Event.FlushConfig::new);
        if (given.containsKey("sentinel-user") || given.containsKey("sentinel-pass")) {
            access.submit(Event.PeerCredentialsChanged::new);
        }
    }

    private static boolean isValid(String option, String value) {
        return switch (option) {
            case "resolve-hostnames", "announce-hostnames" ->
                SentinelArguments.yesOrNo(value).isPresent();
            case "announce-ip", "sentinel-user", "sentinel-pass" -> true;
            case "announce-port" ->
                SentinelArguments.integer(value)
                        .filter(port -> port >= 0 && port <= 65535)
                        .isPresent();
            // An ordinary directive (loglevel), which is not among the settings.
            default ->
                Optional.ofNullable(Directives.find(option))
                        .filter(directive -> directive.readLine(List.of(value), directive.defaultValue())
                                instanceof ParsedValue.Accepted)
                        .isPresent();
        };
    }

    void debug(SentinelCall call) {
        if (call.size() == 2) {
            showTimers(call);
            return;
        }
        for (int i = 2; i < call.size(); i += 2) {
            String timer = call.word(i);
            if (i + 1 >= call.size() || access.rules().withTimer(timer, 1) == null) {
                call.answer(
                        ReplyValues.error("Unknown option or number of arguments for SENTINEL DEBUG '" + timer + "'"));
                return;
            }
            Optional<Long> ms = SentinelArguments.integer(call.word(i + 1)).filter(n -> n > 0);
            @Nullable Rules changed = ms.isEmpty() ? null : access.rules().withTimer(timer, ms.get());
            if (changed == null) {
                call.answer(ReplyValues.error(
                        "Invalid argument '" + call.word(i + 1) + "' for SENTINEL DEBUG '" + timer + "'"));
                return;
            }
            access.use(changed);
        }
        call.answer(ReplyValues.OK);
    }

    private void showTimers(SentinelCall call) {
        ReplyValues.Fields fields = new ReplyValues.Fields();
        for (Timer timer : Timer.values()) {
            fields.put(timer.parameter(), access.rules().ms(timer));
        }
        call.answer(fields.build());
    }
}
