<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.vedette</groupId>
  <artifactId>vedette</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Vedette</name>
  <description>A Redis-compatible in-memory store with replication, Sentinel and a console, on Vert.x.</description>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0</url></license>
  </licenses>
  <developers>
    <developer><name>The Vedette maintainers</name></developer>
  </developers>

  <modules>
    <module>libraries/file</module>
    <module>libraries/syntax</module>
    <module>libraries/resp</module>
    <module>libraries/testkit</module>
    <module>libraries/rdb</module>
    <module>libraries/net</module>
    <module>libraries/socket</module>
    <module>libraries/tls</module>
    <module>libraries/topology</module>
    <module>libraries/controller</module>
    <module>libraries/consensus</module>
    <module>libraries/bus</module>
    <module>libraries/metrics</module>
    <module>libraries/config</module>
    <module>libraries/commands</module>
    <module>libraries/acl</module>
    <module>libraries/machine</module>
    <module>libraries/keyspace</module>
    <module>libraries/lua</module>
    <module>libraries/client</module>
    <module>libraries/forward</module>
    <module>libraries/archive</module>
    <module>libraries/s3</module>
    <module>libraries/messages</module>
    <module>libraries/health</module>
    <module>store-verticle</module>
    <module>extensions/json</module>
    <module>extensions/probabilistic</module>
    <module>extensions/timeseries</module>
    <module>extensions/vectorset</module>
    <module>extensions/array</module>
    <module>extensions/search</module>
    <module>extensions/all</module>
    <module>replication-verticle</module>
    <module>sentinel-verticle</module>
    <module>web-console</module>
    <module>tools</module>
    <module>runtime/assembly</module>
    <module>runtime/process</module>
    <module>runtime/membership</module>
    <module>runtime/server</module>
    <module>runtime/training</module>
    <module>runtime/node</module>
    <module>runtime/demo</module>
    <module>launcher</module>
    <module>embedding/vertx</module>
    <module>embedding/embedded</module>
    <module>embedding/junit5</module>
    <module>system-tests</module>
    <module>bench</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <java.version>25</java.version>
    <vertx.version>5.2.4</vertx.version>
    <!-- Overrides the BOM for the modules that have this later patch version. vertx-web does not. -->
    <vertx.core.version>5.2.5</vertx.core.version>
    <netty.version>4.2.22.Final</netty.version>
    <!-- Ratis 3.3.1 has no ratis-metrics-default, which its server needs. -->
    <ratis.version>3.3.0</ratis.version>
    <lucene.version>10.6.1</lucene.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <slf4j.version>2.0.20</slf4j.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <archunit.version>1.5.1</archunit.version>
    <!-- Public reports say that 1.10 prints harmful instructions and restricts its use. -->
    <jqwik.version>1.9.3</jqwik.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- If above 0, integration tests start their servers with this many io-threads and use them regardless of load. -->
    <vedette.io.threads>0</vedette.io.threads>
    <!-- More options for `vedette caches`, which builds the AOT caches. `make test` selects the quick training. -->
    <vedette.caches.options/>
    <!-- A JUnit tag expression that selects integration tests. Empty selects all. -->
    <it.groups/>
    <!-- The option that loads JaCoCo into the test JVMs. `make coverage` sets it. -->
    <coverage.agent/>
    <!-- JVM flags for running Vedette on JDK 25 without warnings on stderr. The scripts in bin/ use the same list. -->
    <jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-modules=java.se --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED --add-opens=java.base/java.lang=ALL-UNNAMED --add-opens=java.base/sun.nio.ch=ALL-UNNAMED --add-opens=java.management/sun.management=ALL-UNNAMED --add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED</jvm.flags>
    <!-- Most test JVMs are short-lived or mostly wait, so the optimizing compiler only costs CPU. A module can clear unit.test.jit. -->
    <quick.jit>-XX:TieredStopAtLevel=1</quick.jit>
    <unit.test.jit>${quick.jit}</unit.test.jit>
    <!-- The verifier takes a quarter of a JVM's start. The training of the AOT caches keeps it. -->
    <quick.loading>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</quick.loading>
    <!-- A module's exceptions to the dependency check, as group:artifact patterns: dependencies that none of its classes
         names, such as service providers and native libraries; and transitive ones that only its tests name. -->
    <indirectly.used>none</indirectly.used>
    <transitive.in.tests>none</transitive.in.tests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Imported first, so that Netty's fixes can be adopted before a Vert.x release includes them. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-dependencies</artifactId><version>${vertx.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Vert.x depends on Jackson 2 and 3 but needs only one. Both would be lib/jackson-core.jar in the distribution. -->
      <dependency>
        <groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>${vertx.core.version}</version>
        <exclusions><exclusion><groupId>tools.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-core-logging</artifactId><version>${vertx.core.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-hazelcast</artifactId><version>${vertx.core.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-redis-client</artifactId><version>${vertx.core.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-junit5</artifactId><version>${vertx.core.version}</version></dependency>
      <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>5.7.0</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bc-jdk18on-bom</artifactId><version>1.87</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-file</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-rdb</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-net</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-socket</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tls</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-topology</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-controller</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-consensus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-bus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-metrics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-commands</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-acl</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-machine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-keyspace</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-lua</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-json</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-probabilistic</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-search</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-timeseries</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-vectorset</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-array</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-controller</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-store</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>store-verticle</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>replication-verticle</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>sentinel-verticle</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>web-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>web-console</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-process</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-forward</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-archive</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-messages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-health</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-membership</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-training</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-demo</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>vedette-assembly</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.vedette</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>party.iroiro.luajava</groupId><artifactId>lua51-platform</artifactId><version>4.0.2</version><classifier>natives-desktop</classifier></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>1.10.0</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>11.39.1</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>10.11.1</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></dependency>
      <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId><version>0.32.0</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>1.9</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-analysis-common</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-queries</artifactId><version>${lucene.version}</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>${commons-codec.version}</version></dependency>
      <dependency><groupId>com.ning</groupId><artifactId>compress-lzf</artifactId><version>1.2.1</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>8.0.2</version></dependency>
      <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><version>7.9.0.RELEASE</version></dependency>
      <dependency><groupId>org.redisson</groupId><artifactId>redisson</artifactId><version>4.9.0</version></dependency>
      <dependency><groupId>org.springframework.data</groupId><artifactId>spring-data-redis</artifactId><version>4.2.1</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>4.55.0</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version></dependency>
      <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>1.3.2</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- ApiStatus.Internal marks everything outside the declared API. It is not needed at run time. -->
    <dependency><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId><version>26.1.0</version><scope>provided</scope></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <!-- With -Dmaven.test.skip, a test jar is empty but must exist, because Maven still resolves it. -->
          <executions><execution><id>default</id><configuration><skip>false</skip></configuration></execution></executions>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.10.2</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
          <configuration>
            <release>${java.version}</release>
            <parameters>true</parameters>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${coverage.agent} ${jvm.flags} ${unit.test.jit} ${quick.loading} -XX:+UseSerialGC -Xmx2g -XX:+EnableDynamicAgentLoading -Dvedette.audit=true</argLine>
            <includes><include>**/*Test.java</include></includes>
            <failIfNoTests>false</failIfNoTests>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>3.7.0</version>
          <configuration>
            <argLine>${coverage.agent} ${jvm.flags} ${quick.jit} ${quick.loading} -Xmx2g -XX:+EnableDynamicAgentLoading -Dvedette.audit=true</argLine>
            <includes><include>**/*IT.java</include></includes>
            <groups>${it.groups}</groups>
            <environmentVariables><VEDETTE_FORCE_IO_THREADS>${vedette.io.threads}</VEDETTE_FORCE_IO_THREADS></environmentVariables>
          </configuration>
          <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.12.0</version>
          <configuration>
            <java>
              <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <!-- Later versions refuse Maven 3.8 with a message that asks for 3.9. -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.6.3</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${java.version},)</version>
                  <message>Building Vedette needs JDK 25 or later. Set JAVA_HOME to one.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Building Vedette needs Maven 3.10 or later, and this is Maven ${maven.version}.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Static checks. A quick development build (-Dquick) skips Error Prone, NullAway, the dependency check and the formatter. -->
    <profile>
      <id>strict</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs>
                <arg>-Werror</arg>
                <arg>-Xlint:all,-path,-processing,-classfile,-serial,-requires-automatic,-this-escape</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.vedette -XepOpt:NullAway:JSpecifyMode=false -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:InvalidBlockTag:OFF -Xep:AnnotateFormatMethod:OFF -Xep:EffectivelyPrivate:OFF -Xep:OperatorPrecedence:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:IfChainToSwitch:OFF -Xep:RefactorSwitch:OFF -Xep:EnumOrdinal:OFF -Xep:StringConcatToTextBlock:OFF -Xep:UnusedVariable:ERROR</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <!-- Fails on a declared dependency that no class uses, and on one in compile scope that only tests use. -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>unused-dependencies</id><phase>process-test-classes</phase><goals><goal>analyze-only</goal></goals>
                <configuration>
                  <skip>${maven.test.skip}</skip>
                  <failOnWarning>true</failOnWarning>
                  <ignoredUsedUndeclaredDependencies>*</ignoredUsedUndeclaredDependencies>
                  <!-- Every module inherits the annotations and the test frameworks. -->
                  <ignoredUnusedDeclaredDependencies>org.jspecify,org.jetbrains,org.junit.jupiter,net.jqwik,com.tngtech.archunit,:vertx-junit5,${indirectly.used}</ignoredUnusedDeclaredDependencies>
                  <ignoredNonTestScopedDependencies>org.jspecify,${transitive.in.tests}</ignoredNonTestScopedDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>format</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions><execution><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The validate phase attaches the jars of the previous build, so that a goal such as Failsafe's runs without building again. -->
    <profile>
      <id>built</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution><id>default-jar</id><phase>validate</phase></execution>
              <execution><id>default</id><phase>validate</phase></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Sources, Javadoc and a self-contained POM, for the modules that list these plugins. -->
    <profile>
      <id>publish</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId>
              <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId>
              <configuration>
                <excludePackageNames>*.impl</excludePackageNames>
                <doclint>all,-missing</doclint>
                <detectOfflineLinks>false</detectOfflineLinks>
                <!-- Ratis has a jar whose name is not a valid module name, so use the class path. -->
                <legacyMode>true</legacyMode>
                <quiet>true</quiet>
              </configuration>
              <executions><execution><goals><goal>jar</goal></goals></execution></executions>
            </plugin>
            <plugin>
              <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
              <configuration>
                <flattenMode>ossrh</flattenMode>
                <outputDirectory>${project.build.directory}</outputDirectory>
              </configuration>
              <executions><execution><phase>package</phase><goals><goal>flatten</goal></goals></execution></executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
