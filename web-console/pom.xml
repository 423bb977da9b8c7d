<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vedette</groupId>
    <artifactId>vedette</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>web-console</artifactId>
  <name>Vedette: web console</name>

  <properties>
    <maven.resources.skip>false</maven.resources.skip>
    <transitive.in.tests>:vertx-redis-client</transitive.in.tests>
    <indirectly.used>:netty-pkitesting</indirectly.used>
  </properties>

  <dependencies>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-file</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-syntax</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-resp</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-client</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-tls</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-bus</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-metrics</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-messages</artifactId></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-health</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web</artifactId></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-auth-common</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>

    <dependency><groupId>io.netty</groupId><artifactId>netty-pkitesting</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.vedette</groupId><artifactId>vedette-testkit</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The browser's libraries are bundled, so that the page works offline. They come from npm, because their WebJars lag.
           The phases are late because exec resolves the test dependencies, which 'mvn compile' has not built. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>npm-project</id><phase>process-classes</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/npm</outputDirectory>
              <resources><resource><directory>src/main/npm</directory><includes><include>*.json</include></includes></resource></resources>
            </configuration>
          </execution>
          <execution>
            <id>npm-libraries</id><phase>process-test-resources</phase><goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/vedette-console/lib</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.build.directory}/npm/node_modules</directory>
                  <includes>
                    <include>preact/dist/preact.mjs</include>
                    <include>preact/hooks/dist/hooks.mjs</include>
                    <include>chart.js/dist/chart.umd.min.js</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>npm-install</id><phase>generate-test-resources</phase><goals><goal>exec</goal></goals>
            <configuration>
              <skip>${maven.resources.skip}</skip>
              <executable>npm</executable>
              <workingDirectory>${project.build.directory}/npm</workingDirectory>
              <commandlineArgs>ci --ignore-scripts --prefer-offline --no-audit --no-fund --no-update-notifier --loglevel=error</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <!-- The launcher's tests drive the same browser against live servers. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>**/Browser.class</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
