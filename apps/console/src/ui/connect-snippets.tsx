import { Stack, Tabs, Text } from '@mantine/core';
import { nodeUrl } from '../api/urls';
import { CopyableText } from './copyable-text';

interface Snippet {
  readonly client: string;
  /** Backticks mark code. */
  readonly instructions: string;
  readonly install?: string;
  readonly code?: string;
  readonly command: string;
}

/** pip ignores a remote node without TLS unless its host is trusted. */
const pipFlags = nodeUrl.startsWith('http:') ? ` --trusted-host '${new URL(nodeUrl).host}'` : '';

const javaSdkVersion = '0.10.0'; // x-release-please-version

/** `key` is a shell word: the API key itself, or a variable. */
const snippetsFor = (key: string): readonly Snippet[] => [
  {
    client: 'Node.js',
    instructions: 'Install the SDK, and commit the downloaded file. Save the code as `service.mjs`, and run it.',
    install: `curl -fO ${nodeUrl}/downloads/config-guardian-client.tgz
npm install ./config-guardian-client.tgz`,
    code: `import { connect } from '@config-guardian/client';

const config = await connect({
  urls: '${nodeUrl}',
  apiKey: process.env.API_KEY,
  app: 'my-service',
  cacheFile: 'cache/configs.json',
});
// config.get always returns the latest value.
setInterval(() => {
  for (const key of config.keys()) console.log(key, config.get(key));
}, 1000);`,
    command: `API_KEY=${key} node service.mjs`,
  },
  {
    client: 'Python',
    instructions:
      'Install the SDK in your virtual environment. Save the code as `service.py`, and run it. To print configs, add their keys to the command.',
    install: `pip install --no-index${pipFlags} -f ${nodeUrl}/downloads/ config-guardian`,
    code: `import sys
import time

from config_guardian import connect

config = connect(app="my-service", cache_file="cache/configs.json")
print("Connected", flush=True)
# config.get always returns the latest value.
while True:
    for key in sys.argv[1:]:
        print(key, config.get(key), flush=True)
    time.sleep(1)`,
    command: `CG_URL=${nodeUrl} CG_API_KEY=${key} python3 service.py`,
  },
  {
    client: 'Go',
    instructions:
      'Unpack the SDK into your module, and commit it. Save the code as `main.go`, and run it. To print configs, add their keys to the command.',
    install: `mkdir -p third_party
curl -fsS ${nodeUrl}/downloads/config-guardian-go.tgz | tar -xz -C third_party
go mod edit -require config-guardian.invalid/guardian@v0.0.0 \\
  -replace config-guardian.invalid/guardian=./third_party/guardian`,
    code: `package main

import (
	"context"
	"log"
	"os"
	"time"

	"config-guardian.invalid/guardian"
)

func main() {
	options := guardian.Options{App: "my-service", CacheFile: "cache/configs.json"}
	config, err := guardian.Connect(context.Background(), options)
	if err != nil {
		log.Fatal(err)
	}
	log.Println("Connected")
	// config.Get always returns the latest value.
	for range time.Tick(time.Second) {
		for _, key := range os.Args[1:] {
			var value any
			if err := config.Get(key, &value); err != nil {
				log.Fatal(err)
			}
			log.Println(key, value)
		}
	}
}`,
    command: `go build -o service
CG_URL=${nodeUrl} CG_API_KEY=${key} ./service`,
  },
  {
    client: 'Java',
    instructions: `For Spring Boot, install the starter, and add the dependency \`invalid.configguardian:config-guardian:${javaSdkVersion}\`. Put the code in \`application.properties\`. The configs \`application\` and \`my-service\` become live properties.`,
    install: `curl -fsS ${nodeUrl}/downloads/config-guardian-java.tgz | tar -xz
mvn -q -f config-guardian-java install`,
    code: `spring.application.name=my-service
spring.config.import=guardian:
cg.cache-file=cache/configs.json`,
    command: `CG_URL=${nodeUrl} CG_API_KEY=${key} mvn spring-boot:run`,
  },
  {
    client: 'Agent',
    instructions:
      'For other languages. Install `cg` and start its agent, which serves live configs at `http://127.0.0.1:8016/configs`. Add `--write KEY=FILE` to keep a file up to date.',
    // npm 12 installs from a URL only with this flag, which older versions accept.
    install: `npm install --allow-remote=root --global ${nodeUrl}/downloads/config-guardian-cli.tgz`,
    command: `(umask 077; echo ${key} > api.key)
cg agent --url ${nodeUrl} --api-key-file api.key \\
  --app my-service --cache-dir cache --listen 127.0.0.1:8016`,
  },
  {
    client: 'Spring Cloud',
    instructions:
      'To read at startup without the starter, add `spring-cloud-starter-config`, and put this in `application.properties`. Spring reads the configs `application` and `my-service`.',
    code: `spring.application.name=my-service
spring.config.import=configserver:${nodeUrl}/spring
spring.cloud.config.username=my-service
spring.cloud.config.password=\${API_KEY}`,
    command: `API_KEY=${key} ./mvnw spring-boot:run`,
  },
  {
    client: 'curl',
    instructions: 'Read all configs once, with nothing to install.',
    command: `curl ${nodeUrl}/v1/read -H "X-API-Key: ${key}"`,
  },
];

/** The value becomes part of the element ID that labels the panel, which must not contain a space. */
const tabValueOf = (client: string): string => client.replaceAll(' ', '-');

/** Shows how each kind of client reads a project's configs. */
export function ConnectSnippets({ apiKey }: { apiKey?: string | undefined }) {
  const snippets = snippetsFor(apiKey ?? '$API_KEY');
  return (
    <Tabs defaultValue="Node.js" keepMounted={false}>
      <Tabs.List aria-label="Client">
        {snippets.map(({ client }) => (
          <Tabs.Tab key={client} value={tabValueOf(client)} px="sm">
            {client}
          </Tabs.Tab>
        ))}
      </Tabs.List>
      {snippets.map(({ client, instructions, install, code, command }) => (
        <Tabs.Panel key={client} value={tabValueOf(client)} pt="sm">
          <Stack gap="xs">
            <Text size="sm">
              {instructions.split('`').map((part, index) =>
                index % 2 === 0 ? (
                  part
                ) : (
                  <code key={part} className="code user-text">
                    {part}
                  </code>
                ),
              )}
              {apiKey === undefined && ' Set the variable API_KEY to your key first.'}
            </Text>
            {install !== undefined && <CopyableText label="installation" text={install} />}
            {code !== undefined && <CopyableText label="code" text={code} />}
            <CopyableText label="command" text={command} />
          </Stack>
        </Tabs.Panel>
      ))}
    </Tabs>
  );
}
