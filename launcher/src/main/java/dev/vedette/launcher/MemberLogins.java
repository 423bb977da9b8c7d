package dev.vedette.launcher;

import dev.vedette.client.Login;
import dev.vedette.tools.command.ToolException;
import dev.vedette.tools.connection.CredentialOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags with the credentials for both servers and sentinels. Each call reads the password files again. */
final class MemberLogins {

    @Option(names = "--sentinel-user", paramLabel = "USER", description = "ACL user on the sentinels.")
    private @Nullable String sentinelUser;

    @Option(
            names = "--sentinel-password",
            paramLabel = "PASSWORD",
            description = "Password on the sentinels. Default: that of the servers")
    private @Nullable String sentinelPassword;

    @Option(names = "--sentinel-password-file", paramLabel = "FILE", description = "File with that password.")
    private @Nullable Path sentinelPasswordFile;

    @Mixin
    CredentialOptions access = new CredentialOptions();

    /** Returns false if a password comes from a pipe, which is empty after the first read. */
    boolean canReread() {
        return Stream.concat(Stream.ofNullable(access.passwordFile()), Stream.ofNullable(sentinelPasswordFile))
                .allMatch(Files::isRegularFile);
    }

    Login ofServers() throws ToolException {
        return access.serverLogin();
    }

    /** @param servers the result of {@link #ofServers}, whose password is the default */
    Login ofSentinels(Login servers) throws ToolException {
        Login given = CredentialOptions.login(sentinelUser, sentinelPassword, sentinelPasswordFile);
        return given.password() != null ? given : new Login(given.user(), servers.password(), true, servers.doubt());
    }
}
