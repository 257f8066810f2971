# Reads YAML with Psych, which rejects symbols and dates in safe_load. See real-readers.ts for the protocol.
require 'json'
require 'yaml'

# Marks the keys that JSON would otherwise turn into strings.
def plain(value)
  case value
  when Hash then value.to_h { |name, field| [name.is_a?(String) ? name : "key #{name.inspect}", plain(field)] }
  when Array then value.map { |item| plain(item) }
  else value
  end
end

$stdin.each_line do |line|
  puts JSON.generate(plain(YAML.safe_load(line.unpack1('m').force_encoding('UTF-8'))))
rescue StandardError => e
  puts JSON.generate("error: #{e.message}")
end
