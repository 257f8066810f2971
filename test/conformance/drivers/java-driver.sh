#!/bin/sh
# Compiles the Java SDK and its driver if they have changed, and starts the driver. Maven would take much longer.
set -e
cd libs/java
classes=../../node_modules/.cache/conformance/java-driver
annotations=../../node_modules/.cache/conformance/jspecify-1.0.1.jar
[ -f $annotations ] ||
  mvn -q -B dependency:copy -Dartifact=org.jspecify:jspecify:1.0.1 -DoutputDirectory="$(dirname $annotations)" >&2
if [ ! -f $classes/compiled ] || [ -n "$(find src -newer $classes/compiled)" ]; then
  rm -rf $classes
  javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -cp $annotations -d $classes \
    -sourcepath src/main/java:src/test/java src/test/java/invalid/configguardian/ConformanceDriver.java >&2
  touch $classes/compiled
fi
# Without this property, the JDK sends no credentials to a proxy for HTTPS.
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djdk.http.auth.tunneling.disabledSchemes= \
  -cp $classes invalid.configguardian.ConformanceDriver
