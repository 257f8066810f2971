#!/usr/bin/env bash
# Sets up teams, people and services from two lists. Run it as a logged-in system administrator, and again whenever a
# list grows. It only adds: remove people with `cg team remove`, and services with `cg project delete`.
# Usage: set-up.sh [DIRECTORY], where the directory has people.txt and services.txt.
set -efuo pipefail
directory=${1:-$(dirname "$0")}
template=service-template
platform_team=platform

# New API keys and passwords are written to ./credentials, which only you can read.
umask 077
mkdir -p credentials

# Prints a list without its comments, empty lines, byte order mark and carriage returns, or fails on a malformed line.
read_list() {
  awk '
    { sub(/^\357\273\277/, ""); sub(/\r$/, ""); sub(/#.*/, "") }
    NF == 2 { print $1, $2 }
    NF != 0 && NF != 2 { printf "%s:%d: expected a team and one name, separated by a space\n", FILENAME, FNR > "/dev/stderr"; exit 2 }
  ' "$1"
}
people=$(LC_ALL=C read_list "$directory/people.txt")
services=$(LC_ALL=C read_list "$directory/services.txt")
teams=$(printf '%s\n' "$platform_team" "$people" "$services" | awk 'NF { print $1 }' | sort -u)

# The file is written first, so that an interrupted run loses no password. A person can be listed in several teams.
create_user() {
  local password_file=credentials/$1.password
  [ -s "$password_file" ] || node -p 'crypto.randomBytes(18).toString("base64url")' > "$password_file"
  cg user create "$1" --password-stdin --if-missing < "$password_file"
}

# A leaver who is still listed would otherwise get a new account, with the roles of their team.
refuse_deleted_users() {
  local team email query deleted
  while read -r team email; do
    if [ -z "$team" ] || grep -qiF "\"$email\"" <<< "$users"; then continue; fi
    query=$(node -p 'encodeURIComponent(process.argv[1])' -- "$email")
    deleted=$(cg api "/v1/deleted-users?email=$query" < /dev/null)
    if grep -q '"id"' <<< "$deleted"; then
      echo "Nothing was changed: the user $email was deleted. Remove them from people.txt, or run: cg user create $email" >&2
      exit 2
    fi
  done <<< "$people"
}

create_teams() {
  local team email
  for team in $teams; do cg team create "$team" --if-missing; done
  while read -r team email; do
    [ -n "$team" ] || continue
    grep -qiF "\"$email\"" <<< "$users" || create_user "$email"
    cg team add "$team" "$email"
  done <<< "$people"
}

# The guard rails that every service starts with. The template holds no configs, so its API keys are discarded.
create_template() {
  cg project create "$template" --if-missing
  cg env create development -p "$template" --if-missing
  cg project delegate "$template" --editors-create-configs --all-environments
  cg env create staging --like development -p "$template" --if-missing
  cg env create production --like development -p "$template" --if-missing
  cg protect "$template/production"
  cg safeguards "$template/production" --stages --size-guard
  cg role give "team:$platform_team" admin -p "$template" --all-environments
}

# Each team gets a copy of the template, from which its members can start services.
create_team_templates() {
  local team
  for team in $teams; do
    cg project create "$team-template" --like "$template" --if-missing
    cg role give "team:$team" admin -p "$team-template" --all-environments
    cg project delegate "$team-template" --admins-copy-project
  done
}

create_services() {
  local team service
  while read -r team service; do
    [ -n "$team" ] || continue
    cg project create "$service" --like "$team-template" --if-missing >> credentials/api-keys.txt
  done <<< "$services"
}

# Such a team is often a misspelled one, and leaves its services without their admins.
warn_of_empty_teams() {
  local team
  for team in $teams; do
    if cg team list "$team" -o json | grep -q '"memberCount": *0'; then
      echo "Warning: the team $team has no members. Add them to people.txt, or check its spelling in both lists." >&2
    fi
  done
}

users=$(cg user list -o json)
refuse_deleted_users
create_teams > /dev/null
create_template > /dev/null
create_team_templates > /dev/null
create_services
warn_of_empty_teams
echo "The company is set up. The API keys and first passwords of what was created are in ./credentials."
