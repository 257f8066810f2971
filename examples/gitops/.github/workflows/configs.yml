name: configs
on:
  pull_request:
    paths: ['configs/**']
  push:
    branches: [main]
    paths: ['configs/**']
  workflow_dispatch:
permissions:
  contents: read
env:
  CG_URL: https://config.example.com
  CG_PROJECT: shop
  CG_TOKEN: ${{ secrets.CG_TOKEN }}
  # The commit of your first cg pull. It is the base whenever GitHub lists no successful run.
  FIRST_COMMIT: ''
  # Any value rolls updates out in the project's stages.
  ROLL_OUT: ''
  GH_TOKEN: ${{ github.token }}
jobs:
  show:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 2
      - run: npm install --global --allow-remote=root "$CG_URL/downloads/config-guardian-cli.tgz"
      - name: Show what would change
        env:
          PULL_REQUEST: ${{ github.event.number }}
        run: |
          status=0
          cg apply configs --prune --strict --infer-schema --dry-run --base HEAD^1 ${ROLL_OUT:+--stages} > difference 2>&1 || status=$?
          { echo "~~~diff"; head -c 1000000 difference; echo; echo "~~~"; } > "$GITHUB_STEP_SUMMARY"
          # Comments are limited to 65,536 characters. The first line marks this workflow's comment.
          mark="<!-- $GITHUB_WORKFLOW -->"
          run=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID
          { echo "$mark"; echo "~~~diff"; head -c 60000 difference; echo; echo "~~~"; echo "[Full diff]($run)"; } > comment.md
          own=".[] | select(.user.type == \"Bot\" and (.body | startswith(\"$mark\"))).url"
          comment=$(gh api --paginate "repos/$GITHUB_REPOSITORY/issues/$PULL_REQUEST/comments" --jq "$own" | tail -n 1)
          if [ -n "$comment" ]; then gh api --silent -X PATCH "$comment" -F body=@comment.md
          else gh pr comment "$PULL_REQUEST" --body-file comment.md; fi
          exit $status
  apply:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    # Each of the three default stages takes 10 minutes, and can wait for another 60.
    timeout-minutes: 220
    concurrency: configs
    permissions:
      contents: read
      actions: read
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: npm install --global --allow-remote=root "$CG_URL/downloads/config-guardian-cli.tgz"
      - name: Apply what was merged
        run: |
          applied=$(gh run list --workflow configs.yml --branch main --event push --status success --limit 1 --json headSha --jq '.[].headSha')
          base=${applied:-${FIRST_COMMIT:?Set it in the workflow to the commit of your first cg pull.}}
          # After a force-push, start from the common ancestor.
          git fetch --quiet origin "$base" || true
          base=$(git merge-base "$base" HEAD || echo "$base")
          cg apply configs --prune --strict --infer-schema --base "$base" ${ROLL_OUT:+--stages} --note "Commit $GITHUB_SHA"
  # Delete the next two jobs if the project has no environments.
  staging:
    needs: apply
    runs-on: ubuntu-latest
    timeout-minutes: 10
    concurrency: staging
    steps:
      - run: npm install --global --allow-remote=root "$CG_URL/downloads/config-guardian-cli.tgz"
      - name: Promote the merge to staging
        run: cg promote staging --note "Commit $GITHUB_SHA"
  production:
    # Start the workflow by hand once you have tested staging.
    if: github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    concurrency: production
    steps:
      - run: npm install --global --allow-remote=root "$CG_URL/downloads/config-guardian-cli.tgz"
      - name: Request the promotion of staging to production
        run: cg promote production --from staging --publish-on-approval --note "Requested by $GITHUB_ACTOR"
