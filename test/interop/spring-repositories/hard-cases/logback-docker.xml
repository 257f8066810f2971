<configuration>
  <!-- docker -->
</configuration>