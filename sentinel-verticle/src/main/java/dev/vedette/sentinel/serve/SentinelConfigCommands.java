package dev.vedette.sentinel.serve;

import dev.vedette.commands.ReplyValues;
import dev.vedette.sentinel.config.SentinelSettings;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Rules;
import dev.vedette.syntax.Glob;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Implements SENTINEL CONFIG and SENTINEL DEBUG, which manage the sentinel-wide options. */
final class SentinelConfigCommands {

    private final SentinelAccess access;

    SentinelConfigCommands(SentinelAccess access) {
        this.access = access;
    }

    void config(Call call) {
        if (call.word(2).equalsIgnoreCase("set") && call.size() == 5) {
            configSet(call, call.word(3), call.word(4));
        } else if (call.word(2).equalsIgnoreCase("get") && call.size() == 4) {
            configGet(call, call.word(3).toLowerCase(Locale.ROOT));
        } else {
            call.answer(ReplyValues.error("Only SENTINEL CONFIG GET <option> / SET <option> <value> are supported."));
        }
    }

    private void configGet(Call call, String pattern) {
        SentinelSettings settings = access.settings();
        ReplyValues.Fields fields = new ReplyValues.Fields();
        BiConsumer<String, @Nullable String> offer = (name, value) -> {
            if (Glob.matches(pattern, name, false)) {
                fields.put(name, value == null ? "" : value);
            }
        };
        offer.accept("resolve-hostnames", settings.resolveHostnames() ? "yes" : "no");
        offer.accept("announce-hostnames", settings.announceHostnames() ? "yes" : "no");
        offer.accept("announce-ip", settings.announceIp());
        offer.accept("announce-port", String.valueOf(settings.announcePort()));
        offer.accept("sentinel-user", settings.sentinelUser());
        offer.accept("sentinel-pass", settings.sentinelPass());
        call.answer(fields.build());
    }

    private void configSet(Call call, String option, String value) {
        Optional<SentinelSettings> changed;
        boolean credentials = false;
        SentinelSettings settings = access.settings();
        Optional<Boolean> flag = Arguments.yesOrNo(value);
        switch (option.toLowerCase(Locale.ROOT)) {
            case "resolve-hostnames" -> changed = flag.map(settings::resolvingHostnames);
            case "announce-hostnames" -> changed = flag.map(settings::announcingHostnames);
            case "announce-ip" -> changed = Optional.of(settings.announcingIp(value));
            case "announce-port" ->
                changed = Arguments.integer(value)
                        .filter(port -> port >= 0 && port <= 65535)
                        .map(port -> settings.announcingPort(port.intValue()));
            case "sentinel-user" -> {
                changed = Optional.of(settings.loggingInAs(value.isEmpty() ? null : value, settings.sentinelPass()));
                credentials = true;
            }
            case "sentinel-pass" -> {
                changed = Optional.of(settings.loggingInAs(settings.sentinelUser(), value.isEmpty() ? null : value));
                credentials = true;
            }
            default -> {
                call.answer(ReplyValues.error("Invalid argument '" + option + "' to SENTINEL CONFIG SET"));
                return;
            }
        }
        if (changed.isEmpty()) {
            call.answer(ReplyValues.error("Invalid value '" + value + "' to SENTINEL CONFIG SET '" + option + "'"));
            return;
        }
        access.use(changed.get());
        StateMachineRequests.ask(access, call, Event.FlushConfig::new);
        if (credentials) {
            access.submit(Event.PeerCredentialsChanged::new);
        }
    }

    void debug(Call call) {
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
            Optional<Long> ms = Arguments.integer(call.word(i + 1)).filter(n -> n > 0);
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

    private void showTimers(Call call) {
        Rules rules = access.rules();
        call.answer(new ReplyValues.Fields()
                .put("INFO-PERIOD", rules.infoPeriodMs())
                .put("PING-PERIOD", rules.pingPeriodMs())
                .put("ASK-PERIOD", rules.askPeriodMs())
                .put("PUBLISH-PERIOD", rules.publishPeriodMs())
                .put("DEFAULT-DOWN-AFTER", rules.defaultDownAfterMs())
                .put("DEFAULT-FAILOVER-TIMEOUT", rules.defaultFailoverTimeoutMs())
                .put("TILT-TRIGGER", rules.tiltTriggerMs())
                .put("TILT-PERIOD", rules.tiltPeriodMs())
                .put("SLAVE-RECONF-TIMEOUT", rules.slaveReconfTimeoutMs())
                .put("MIN-LINK-RECONNECT-PERIOD", rules.minLinkReconnectPeriodMs())
                .put("ELECTION-TIMEOUT", rules.electionTimeoutMs())
                .put("SCRIPT-MAX-RUNTIME", rules.scriptMaxRuntimeMs())
                .put("SCRIPT-RETRY-DELAY", rules.scriptRetryDelayMs())
                .build());
    }
}
