<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>launcher</artifactId>
  <name>Vedette: launcher</name>

  <properties>
    <listed.for.order>:vedette-json,:vedette-probabilistic,:vedette-search,:vedette-timeseries,:vedette-vectorset,:vedette-array,:replication-verticle,:vedette-metrics,:vedette-socket,:vertx-hazelcast,:hazelcast</listed.for.order>
    <indirectly.used>:vedette-s3,:netty-transport-native-*,:netty-codec-haproxy,:slf4j-jdk14,:netty-pkitesting,org.bouncycastle,org.apache.lucene,commons-codec,${listed.for.order}</indirectly.used>
    <transitive.in.tests>${listed.for.order},io.netty,:vedette-topology,:vedette-client,:vertx-redis-client</transitive.in.tests>
  </properties>

  <!-- In class path order. The server's own jars come first, because every opened jar stays in memory. -->
  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-json</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-probabilistic</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-search</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-timeseries</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-vectorset</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-array</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>replication-verticle</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-assembly</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-process</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-membership</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-server</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-training</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>sentinel-verticle</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-metrics</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-messages</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-health</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-forward</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-node</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>web-console</artifactId></dependency>
    <!-- Not on the class path: it goes to lib/s3. -->
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-s3</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-io_uring</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-io_uring</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <!-- Unused, but Vert.x probes for it on the first connection, and a failed lookup opens every jar. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-haproxy</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-hazelcast</artifactId></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-demo</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tools</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-socket</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- Sends Ratis's log to the process's log. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
    <!-- Dependencies of search, repeated here so that a server without an index does not open them. -->
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-queries</artifactId></dependency>
    <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId></dependency>
    <!-- Dependencies of the TLS library, repeated here to put them last: only unusual TLS files need these large, signed jars. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathLayoutType>custom</classpathLayoutType>
              <customClasspathLayout>$${artifact.artifactId}$${dashClassifier?}.$${artifact.extension}</customClasspathLayout>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              <mainClass>dev.vedette.launcher.ServerMain</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <!-- Assembles the build in target/staged. Once it is complete, a copy becomes target/dist/lib, which bin/ runs in a checkout. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/staged/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>s3-jars</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>provided</includeScope>
              <excludeGroupIds>org.jetbrains</excludeGroupIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/staged/lib/s3</outputDirectory>
            </configuration>
          </execution>
          <!-- Otherwise Netty searches every jar for them and extracts them to the temporary directory. -->
          <execution>
            <id>native-libraries</id><phase>package</phase><goals><goal>unpack-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>netty-transport-native-epoll,netty-transport-native-io_uring,netty-tcnative-boringssl-static,lua51-platform</includeArtifactIds>
              <includes>META-INF/native/*.so,liblua51*64.so,liblua51*64.dylib</includes>
              <overWriteReleases>true</overWriteReleases>
              <fileMappers><org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/></fileMappers>
              <outputDirectory>${project.build.directory}/staged/lib/native</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>dist-root</id><phase>package</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/dist</outputDirectory>
              <resources><resource><directory>..</directory><includes><include>cluster.xml</include></includes></resource></resources>
            </configuration>
          </execution>
          <execution>
            <id>dist</id><phase>package</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/staged/lib</outputDirectory>
              <resources>
                <resource><directory>src/dist</directory></resource>
                <resource><directory>${project.build.directory}</directory><includes><include>launcher.jar</include></includes></resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>clear-staged-build</id><phase>prepare-package</phase><goals><goal>exec</goal></goals>
            <configuration><executable>rm</executable><commandlineArgs>-rf target/staged</commandlineArgs></configuration>
          </execution>
          <execution>
            <id>switch-build</id><phase>package</phase><goals><goal>exec</goal></goals>
            <configuration><executable>sh</executable><commandlineArgs>../scripts/switch-build.sh</commandlineArgs></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <finalName>launcher</finalName>
  </build>

  <profiles>
    <!-- Builds the AOT caches, then the archive, which omits them because they are specific to one JVM.
         -Dquick and the automatic first build skip both steps. -->
    <profile>
      <id>distribution</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>start-up-caches</id><phase>package</phase><goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <commandlineArgs>-cp target/dist/lib/launcher.jar dev.vedette.launcher.VedetteMain caches --wait --together 3 ${vedette.caches.options}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>archive</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId>
            <executions>
              <execution>
                <id>archive</id><phase>package</phase><goals><goal>single</goal></goals>
                <configuration>
                  <descriptors><descriptor>src/assembly/archive.xml</descriptor></descriptors>
                  <finalName>vedette-${project.version}</finalName>
                  <appendAssemblyId>false</appendAssemblyId>
                  <attach>false</attach>
                  <tarLongFileMode>posix</tarLongFileMode>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
