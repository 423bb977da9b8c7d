<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <!-- The store alone. extensions/all adds the extensions, under the artifact ID store-verticle. -->
  <artifactId>vedette-store</artifactId>
  <name>Vedette: store verticle</name>

  <properties>
    <!-- The model tests and simulations run long enough to gain from the optimizing compiler. -->
    <unit.test.jit/>
    <transitive.in.tests>:vertx-redis-client</transitive.in.tests>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-file</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-rdb</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-net</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tls</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-bus</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-topology</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-controller</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-config</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-commands</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-acl</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-machine</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-keyspace</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-lua</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <!-- XXH3, for DIGEST and XADD IDMPAUTO. -->
    <dependency><groupId>com.dynatrace.hash4j</groupId><artifactId>hash4j</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <!-- The extensions use the in-memory server, and run the generic tests on their own types. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

</project>
