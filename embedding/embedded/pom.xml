<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>vedette-embedded</artifactId>
  <name>Vedette: embedded</name>
  <description>Runs a Redis-compatible server, or a replication group with sentinels, from any Java 17 program.</description>

  <properties>
    <indirectly.used>:vedette-vertx,:slf4j-jdk14</indirectly.used>
  </properties>

  <dependencies>
    <!-- Bundled as nested jars, and "provided" so that it stays off the application's class path. The exclusions are
         large, and serve only unusual TLS files and faster TLS. -->
    <dependency>
      <groupId>dev.vedette</groupId><artifactId>vedette-vertx</artifactId><version>${project.version}</version><scope>provided</scope>
      <exclusions>
        <exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><scope>test</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../..</directory><targetPath>META-INF</targetPath>
        <includes><include>LICENSE</include><include>NOTICE</include></includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration><release>17</release><testRelease>${java.version}</testRelease></configuration>
      </plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>nested-jars</id><phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal><goal>build-classpath</goal></goals>
            <configuration>
              <!-- Includes "provided", and JSpecify, whose annotations the map's codec reads at run time. -->
              <includeScope>compile</includeScope>
              <excludeGroupIds>org.jetbrains</excludeGroupIds>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
              <outputDirectory>${project.build.outputDirectory}/META-INF/vedette/lib</outputDirectory>
              <outputFile>${project.build.outputDirectory}/META-INF/vedette/classpath</outputFile>
              <prefix>lib</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Ratis shades gRPC, Netty and their native libraries for transports that Vedette replaces with its own.
           BundledJarsIT checks that the remaining code needs none of them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
        <executions>
          <execution>
            <id>trim-jars</id><phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="trimmed" value="${project.build.outputDirectory}/META-INF/vedette/lib/ratis-thirdparty-misc.jar"/>
                <delete file="${trimmed}"/>
                <zip destfile="${trimmed}" filesonly="true" level="9" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.apache.ratis:ratis-thirdparty-misc:jar}">
                    <include name="META-INF/LICENSE*"/>
                    <include name="META-INF/NOTICE*"/>
                    <include name="**/com/codahale/**"/>
                    <include name="**/com/google/common/**"/>
                    <include name="**/com/google/protobuf/*"/>
                    <include name="**/io/netty/buffer/*"/>
                    <include name="**/io/netty/util/**"/>
                    <exclude name="**/io/netty/util/collection/"/>
                    <exclude name="**/common/eventbus/"/>
                    <exclude name="**/common/graph/"/>
                    <exclude name="**/common/reflect/"/>
                  </zipfileset>
                </zip>
                <!-- Search uses only the Snowball stemmers of this jar. They need nothing else from it. -->
                <property name="stemmers" value="${project.build.outputDirectory}/META-INF/vedette/lib/lucene-analysis-common.jar"/>
                <delete file="${stemmers}"/>
                <zip destfile="${stemmers}" filesonly="true" level="9" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset src="${org.apache.lucene:lucene-analysis-common:jar}"
                              includes="META-INF/LICENSE*,META-INF/NOTICE*,org/tartarus/"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- The nested jars are compressed already, and are copied out in every JVM. -->
            <compress>false</compress>
            <manifestEntries><Automatic-Module-Name>dev.vedette.embedded</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- Without the JVM flags of the other modules, because applications do not set them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration><argLine>${quick.jit} -XX:NativeMemoryTracking=summary</argLine></configuration>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
