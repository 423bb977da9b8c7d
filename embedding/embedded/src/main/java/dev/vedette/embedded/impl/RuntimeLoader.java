package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads the servers and their libraries from the jars nested in vedette-embedded. Its parent is the platform class
 * loader, so the application's Vert.x and Netty are invisible to it, and its own are invisible to the application.
 *
 * <p>All deployments share one instance, so that classes and native libraries are loaded and compiled once.
 */
final class RuntimeLoader extends ClassLoader {

    private static final String DIRECTORY = "/META-INF/vedette/";

    static {
        registerAsParallelCapable();
    }

    private static @Nullable RuntimeLoader shared;

    private final List<JarFile> jars;

    private RuntimeLoader(List<JarFile> jars) {
        super("vedette", getPlatformClassLoader());
        this.jars = jars;
    }

    static synchronized RuntimeLoader shared() {
        if (shared == null) {
            try {
                shared = new RuntimeLoader(openJars());
            } catch (IOException e) {
                throw new VedetteException(
                        "Cannot unpack Vedette's jars to " + System.getProperty("java.io.tmpdir") + ": " + e
                                + ". Set java.io.tmpdir to a writable directory with free space.",
                        e);
            }
        }
        return shared;
    }

    private static List<JarFile> openJars() throws IOException {
        List<JarFile> jars = new ArrayList<>();
        try (InputStream index = bundled("classpath")) {
            for (String name : new String(index.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(":")) {
                jars.add(open(name));
            }
        } catch (IOException e) {
            for (JarFile jar : jars) {
                jar.close();
            }
            throw e;
        }
        return jars;
    }

    /** Opens a temporary copy of a nested jar. The OS deletes the copy even if the JVM is killed. */
    private static JarFile open(String name) throws IOException {
        Path copy = Files.createTempFile("vedette-", ".jar");
        try {
            try (InputStream in = bundled(name);
                    OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return new JarFile(copy.toFile(), false, ZipFile.OPEN_READ | ZipFile.OPEN_DELETE, Runtime.version());
        } catch (IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
    }

    private static InputStream bundled(String name) throws IOException {
        InputStream in = RuntimeLoader.class.getResourceAsStream(DIRECTORY + name);
        if (in == null) {
            throw new FileNotFoundException(DIRECTORY + name + " is missing from the vedette-embedded jar");
        }
        return in;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/').concat(".class");
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(path);
            if (entry != null) {
                try (InputStream in = jar.getInputStream(entry)) {
                    byte[] bytes = in.readNBytes((int) entry.getSize());
                    return defineClass(name, bytes, 0, bytes.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }
        throw new ClassNotFoundException(name);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        Enumeration<URL> found = findResources(name);
        return found.hasMoreElements() ? found.nextElement() : null;
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        List<URL> found = new ArrayList<>();
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(name);
            if (entry != null) {
                found.add(url(jar, entry));
            }
        }
        return Collections.enumeration(found);
    }

    /** Returns a URL that reads from the open jar. A {@code jar:} URL would try to reopen the deleted file. */
    @SuppressWarnings("deprecation") // The replacement, URL.of, needs Java 20.
    private static URL url(JarFile jar, JarEntry entry) {
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL url) {
                return new URLConnection(url) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() throws IOException {
                        return jar.getInputStream(entry);
                    }
                };
            }
        };
        try {
            return new URL("vedette", "", -1, jar.getName() + "!/" + entry.getName(), handler);
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
