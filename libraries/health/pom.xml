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
  <artifactId>vedette-health</artifactId>
  <name>Vedette: health</name>
  <description>Assesses a deployment: whether it accepts writes, which losses it would survive, and its problems.</description>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-messages</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
  </dependencies>
</project>
