<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>replication-verticle</artifactId>
  <name>Vedette: replication verticle</name>

  <properties>
    <!-- The property tests run long enough to gain from the optimizing compiler. -->
    <unit.test.jit/>
    <transitive.in.tests>:vertx-redis-client</transitive.in.tests>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-rdb</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-net</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tls</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-bus</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
