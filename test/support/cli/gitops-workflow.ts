import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { CommandLine, CommandOutput } from './command-line';

interface Workflow {
  readonly jobs: Record<
    'show' | 'apply' | 'staging' | 'production',
    { readonly steps: readonly { readonly run?: string }[] }
  >;
}

/** Mock of `gh`: prints a new comment, remembers its URL, and returns the commit of the last successful run. */
const gh = `case "$*" in
  "pr comment 1 --body-file comment.md") cat comment.md; echo https://api.example.com/comments/7 > known;;
  "api --paginate repos/shop/configs/issues/1/comments --jq "*'startswith("<!-- configs -->")'*) cat known || :;;
  "api --silent -X PATCH https://api.example.com/comments/7 -F body=@comment.md") echo edited;;
  "run list --workflow configs.yml --branch main --event push --status success --limit 1 "*) cat succeeded || :;;
esac 2> /dev/null`;

/** Runs the last step of a job in examples/gitops, as it is written. The steps before it check out and install. */
export async function runWorkflowJob(
  shell: CommandLine,
  job: keyof Workflow['jobs'],
  variables: Readonly<Record<string, string>>,
): Promise<CommandOutput> {
  const { jobs } = parse(readFileSync('examples/gitops/.github/workflows/configs.yml', 'utf8')) as Workflow;
  const head = await shell.git('rev-parse', 'HEAD');
  const result = await shell.bash(jobs[job].steps.at(-1)?.run ?? '', { ...variables, GITHUB_SHA: head }, { gh });
  if (job === 'apply' && result.code === 0) shell.write('succeeded', `${head}\n`);
  return result;
}
