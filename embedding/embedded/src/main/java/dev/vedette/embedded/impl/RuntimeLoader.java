package dev.vedette.embedded.impl;

import dev.vedette.embedded.VedetteException;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    private final List<JarFile> jars = openJars(false);
    /** The jar that last supplied a class of each package. */
    private final Map<String, JarFile> jarByPackage = new ConcurrentHashMap<>();
    /** A third of the bytes, which only quorum mode and cluster mode need. */
    private @Nullable List<JarFile> ratisJars;

    private RuntimeLoader() {
        super("vedette", getPlatformClassLoader());
    }

    static synchronized RuntimeLoader shared() {
        if (shared == null) {
            shared = new RuntimeLoader();
        }
        return shared;
    }

    private synchronized List<JarFile> jarsFor(String path) {
        if (!path.contains("ratis")) {
            return jars;
        }
        if (ratisJars == null) {
            ratisJars = openJars(true);
            ratisJars.addAll(jars);
        }
        return ratisJars;
    }

    private static List<JarFile> openJars(boolean ratis) {
        List<JarFile> jars = new ArrayList<>();
        try (InputStream index = bundled("classpath")) {
            for (String name : new String(index.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(":")) {
                if (name.contains("ratis") == ratis) {
                    jars.add(open(name));
                }
            }
            return jars;
        } catch (IOException e) {
            for (JarFile jar : jars) {
                try {
                    jar.close();
                } catch (IOException second) {
                    e.addSuppressed(second);
                }
            }
            throw new VedetteException(
                    "Cannot unpack Vedette's jars to " + System.getProperty("java.io.tmpdir") + ": " + e
                            + ". Set java.io.tmpdir to a writable directory with free space.",
                    e);
        }
    }

    /** Opens a temporary copy of a nested jar. The OS deletes the copy even if the JVM is killed. */
    private static JarFile open(String name) throws IOException {
        Path copy = Files.createTempFile("vedette-", ".jar");
        try {
            try (InputStream in = bundled(name);
                    OutputStream out = new FileOutputStream(copy.toFile(), true)) {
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

    /** Skips the parent, and its exception, for a package that is known to be bundled. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!jarByPackage.containsKey(packageOf(name))) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    private static String packageOf(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/').concat(".class");
        JarFile likely = jarByPackage.get(packageOf(name));
        for (JarFile jar : likely != null && likely.getJarEntry(path) != null ? List.of(likely) : jarsFor(path)) {
            JarEntry entry = jar.getJarEntry(path);
            if (entry != null) {
                jarByPackage.put(packageOf(name), jar);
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
        for (JarFile jar : jarsFor(name)) {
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
