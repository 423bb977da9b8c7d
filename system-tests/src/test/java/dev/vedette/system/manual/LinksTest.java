package dev.vedette.system.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every relative link and anchor in the Markdown files resolves, and every page of the manual is indexed. */
class LinksTest {

    private static final Set<String> NOT_SOURCE = Set.of(".git", "target", "node_modules");

    @Test
    void everyLinkResolves() throws IOException {
        List<Path> files = markdownFiles(Page.ROOT);
        assertTrue(files.contains(Page.ROOT.resolve("docs/README.md")), files.toString());
        List<String> broken = new ArrayList<>();
        for (Path file : files) {
            brokenLinks(file).forEach(link -> broken.add(Page.ROOT.relativize(file) + ": " + link));
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void everyPageIsIndexed() throws IOException {
        Path docs = Page.ROOT.resolve("docs");
        List<Path> unlisted = markdownFiles(docs);
        unlisted.remove(docs.resolve("README.md"));
        for (Path index : List.of(docs.resolve("README.md"), docs.resolve("internals/adr/README.md"))) {
            for (String link : Page.read(index).relativeLinks()) {
                unlisted.remove(target(index, link));
            }
        }
        assertEquals(List.of(), unlisted);
    }

    @Test
    void reportsMissingFilesAndAnchors(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("b.md"), "# Redis's `dir`\n## Twice\n## Twice\n```sh\n# comment\n```\n");
        Path page = Files.writeString(directory.resolve("a.md"), """
                # Top
                [ok](#top) [ok](b.md#rediss-dir) [ok](b.md#twice-1) [ok](https://example.org) `a[0](code)`
                [bad](#bottom) [bad](b.md#comment) ![bad](c.png)
                [reference]: d.md
                """);
        assertEquals(List.of("#bottom", "b.md#comment", "c.png", "d.md"), brokenLinks(page));
    }

    private static List<String> brokenLinks(Path file) throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : Page.read(file).relativeLinks()) {
            Path target = target(file, link);
            int hash = link.indexOf('#');
            if (!Files.exists(target)
                    || (hash >= 0 && !Page.read(target).anchors().contains(link.substring(hash + 1)))) {
                broken.add(link);
            }
        }
        return broken;
    }

    private static Path target(Path file, String link) {
        String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    private static List<Path> markdownFiles(Path root) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return NOT_SOURCE.contains(
                                root.relativize(directory).getFileName().toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
