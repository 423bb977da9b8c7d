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
  <artifactId>vedette-lua</artifactId>
  <name>Vedette: lua</name>
  <description>The binding to Lua 5.1, and its sandbox.</description>

  <properties>
    <indirectly.used>:lua51-platform</indirectly.used>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-file</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-machine</artifactId></dependency>
    <!-- Lua 5.1 as a C library, for scripts; nothing but the library itself. -->
    <dependency><groupId>party.iroiro.luajava</groupId><artifactId>lua51-platform</artifactId><classifier>natives-desktop</classifier><scope>runtime</scope></dependency>
  </dependencies>
</project>
