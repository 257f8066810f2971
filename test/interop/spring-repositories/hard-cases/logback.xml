<configuration>
  <root level="${logging.level.root}"/>
</configuration>
