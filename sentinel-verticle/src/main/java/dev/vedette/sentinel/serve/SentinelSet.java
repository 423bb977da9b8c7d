package dev.vedette.sentinel.serve;

import dev.vedette.commands.ReplyValues;
import dev.vedette.sentinel.decide.Event;
import dev.vedette.sentinel.decide.Event.Setting;
import dev.vedette.wire.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Implements SENTINEL SET, which changes one master's options. */
final class SentinelSet {

    private static final String SCRIPTS_DENIED = "Reconfiguration of scripts path is denied for security reasons."
            + " Check the deny-scripts-reconfig configuration directive in your Sentinel configuration";

    private static final Set<String> CHECKED_OPTIONS = Set.of(
            "down-after-milliseconds",
            "failover-timeout",
            "parallel-syncs",
            "quorum",
            "master-reboot-down-after-period",
            "primary-reboot-down-after-period",
            "down-after-hint-milliseconds",
            "failover-emptied-master");

    private final SentinelAccess access;

    SentinelSet(SentinelAccess access) {
        this.access = access;
    }

    /** Executes the command. The caller has checked that the master exists. */
    void set(SentinelCall call) {
        List<Setting> settings = new ArrayList<>();
        int next = 3;
        while (next < call.size()) {
            String option = call.word(next).toLowerCase(Locale.ROOT);
            int values = option.equals("rename-command") ? 2 : 1;
            @Nullable Reply refused;
            if (call.size() - next - 1 < values) {
                refused = unknownOption(call.word(next));
            } else if (values == 2) {
                refused = rename(call.word(next), call.word(next + 1), call.word(next + 2), settings);
            } else {
                refused = option(call.word(next), call.word(next + 1), settings);
            }
            if (refused != null) {
                if (!settings.isEmpty()) {
                    access.submit(at -> new Event.SetOptions(at, Event.NO_REPLY, call.word(2), settings));
                }
                call.answer(refused);
                return;
            }
            next += values + 1;
        }
        StateMachineRequests.ask(access, call, (at, id) -> new Event.SetOptions(at, id, call.word(2), settings));
    }

    private static Reply unknownOption(String option) {
        return ReplyValues.error("Unknown option or number of arguments for SENTINEL SET '" + option + "'");
    }

    private static Reply invalidArgument(String value, String option) {
        return ReplyValues.error("Invalid argument '" + value + "' for SENTINEL SET '" + option + "'");
    }

    private static @Nullable Reply rename(String option, String from, String to, List<Setting> settings) {
        if (from.isEmpty() || to.isEmpty()) {
            return invalidArgument(to.isEmpty() ? to : from, option);
        }
        if (SentinelArguments.hasControlCharacters(from + to)) {
            return SentinelArguments.controlCharactersIn("rename-command arguments");
        }
        settings.add(new Setting.RenameCommand(from, to));
        return null;
    }

    /** Validates an option and adds it to the list. Returns the error reply, or null on success. */
    private @Nullable Reply option(String option, String value, List<Setting> settings) {
        Optional<Long> number = SentinelArguments.integer(value);
        @Nullable
        Setting setting = switch (option.toLowerCase(Locale.ROOT)) {
            case "down-after-milliseconds" ->
                number.filter(n -> n > 0).map(Setting.DownAfter::new).orElse(null);
            case "failover-timeout" ->
                number.filter(n -> n > 0).map(Setting.FailoverTimeout::new).orElse(null);
            case "parallel-syncs" ->
                number.filter(n -> n > 0 && n <= Integer.MAX_VALUE)
                        .map(n -> new Setting.ParallelSyncs(n.intValue()))
                        .orElse(null);
            case "quorum" ->
                number.filter(n -> n > 0 && n <= Integer.MAX_VALUE)
                        .map(n -> new Setting.Quorum(n.intValue()))
                        .orElse(null);
            case "master-reboot-down-after-period", "primary-reboot-down-after-period" ->
                number.filter(n -> n >= 0).map(Setting.RebootDownAfter::new).orElse(null);
            case "down-after-hint-milliseconds" ->
                number.filter(n -> n >= 0).map(Setting.DownAfterHint::new).orElse(null);
            case "failover-emptied-master" ->
                SentinelArguments.yesOrNo(value)
                        .map(Setting.FailoverEmptied::new)
                        .orElse(null);
            case "notification-script" -> new Setting.NotificationScript(value);
            case "client-reconfig-script" -> new Setting.ClientReconfigScript(value);
            case "auth-user" -> new Setting.AuthUser(value);
            case "auth-pass" -> new Setting.AuthPass(value);
            default -> null;
        };
        if (setting == null) {
            return CHECKED_OPTIONS.contains(option.toLowerCase(Locale.ROOT))
                    ? invalidArgument(value, option)
                    : unknownOption(option);
        }
        if (setting instanceof Setting.NotificationScript || setting instanceof Setting.ClientReconfigScript) {
            @Nullable Reply refused = refuseScript(value, setting instanceof Setting.NotificationScript);
            if (refused != null) {
                return refused;
            }
        }
        settings.add(setting);
        return null;
    }

    private @Nullable Reply refuseScript(String path, boolean notification) {
        if (access.settings().denyScriptsReconfig()) {
            return ReplyValues.error(SCRIPTS_DENIED);
        }
        if (SentinelArguments.hasControlCharacters(path)) {
            return SentinelArguments.controlCharactersIn(
                    notification ? "notification-script" : "client-reconfig-script");
        }
        if (!path.isEmpty() && !access.isExecutable(path)) {
            return ReplyValues.error((notification ? "Notification script" : "Client reconfiguration script")
                    + " seems non existing or non executable");
        }
        return null;
    }
}
