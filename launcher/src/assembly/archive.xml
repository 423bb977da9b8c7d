<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <fileSets>
    <fileSet><directory>../bin</directory><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></fileSet>
    <fileSet><directory>../conf</directory><outputDirectory>conf</outputDirectory></fileSet>
    <fileSet>
      <directory>..</directory><outputDirectory>.</outputDirectory>
      <includes>
        <include>cluster.xml</include><include>LICENSE</include><include>NOTICE</include><include>*.md</include><include>docs/**</include>
        <include>examples/**</include>
        <include>system-tests/fixture/*.py</include> <!-- for examples/monitoring/try-alerts.py -->
        <include>packaging/compose/**</include><include>packaging/helm/**</include><include>packaging/kubernetes/**/*.yaml</include>
      </includes>
    </fileSet>
    <!-- Not dist/lib, which would be archived as a link. AOT caches are specific to one JVM, so they are built after unpacking. -->
    <fileSet><directory>${project.build.directory}/staged/lib</directory><outputDirectory>lib</outputDirectory></fileSet>
  </fileSets>
</assembly>
