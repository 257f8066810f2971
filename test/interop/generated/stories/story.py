"""Uses the client from openapi-python-client. Each story in this folder takes the same steps."""

import json
import os

from config_guardian_client import models
from config_guardian_client.api.audit import verify_audit
from config_guardian_client.api.changesets import create_changeset, list_activity, propose_undo
from config_guardian_client.api.configs import (
    create_config,
    delete_config,
    export_configs,
    get_config,
    import_configs,
    list_configs,
    rollback_config,
    update_config,
)
from config_guardian_client.api.environments import create_environment, promote
from config_guardian_client.api.projects import create_project, update_project
from config_guardian_client.api.read import read_config
from config_guardian_client.api.requests import open_request, set_protection
from config_guardian_client.api.rollouts import finish_rollout, start_rollout
from config_guardian_client.api.schemas import create_schema
from connection import connect

client = connect(os.environ["CG_URL"], os.environ["CG_TOKEN"])


def ok[Result](result: Result | models.ProblemDto) -> Result:
    if isinstance(result, models.ProblemDto):
        raise RuntimeError(result.to_dict())
    return result


def update_items(project_id: str, key: str, content: object, version: int) -> list[models.ChangesetItemRequestDto]:
    operation = models.ChangesetItemRequestDtoOperation.UPDATE
    return [models.ChangesetItemRequestDto(project_id, key, operation, content=content, expected_version=version)]


def write_config(project_id: str) -> None:
    schema = ok(create_schema.sync(client=client, body=models.CreateSchemaDto(name="db", content={"type": "object"})))
    config = models.CreateConfigDto(key="db", schema_id=schema.id, content={"port": 5432})
    print("created version", ok(create_config.sync(project_id, client=client, body=config)).version)

    update = models.UpdateConfigDto(content={"port": 5433}, expected_version=1)
    print("updated to version", ok(update_config.sync(project_id, "db", client=client, body=update)).version)
    problem = update_config.sync(project_id, "db", client=client, body=update)
    print("conflict", problem.status, problem.code)

    rollback = models.RollbackDto(target_version=1, expected_version=2)
    print("rolled back to version", ok(rollback_config.sync(project_id, "db", client=client, body=rollback)).version)


def apply_changeset(project_id: str) -> None:
    items = update_items(project_id, "db", {"port": 5434}, 3)
    changeset = models.CreateChangesetDto(title="Move", items=items, dry_run=True)
    print("dry run changes", ok(create_changeset.sync(client=client, body=changeset)).items[0].changes[0].pointer)
    changeset.dry_run = False
    print("changeset wrote version", ok(create_changeset.sync(client=client, body=changeset)).items[0].version)


def roll_out(project_id: str) -> None:
    items = update_items(project_id, "db", {"port": 5435}, 4)
    change = models.CreateRequestDto(title="Roll out", items=items, stages=[models.StageDto(percent=100, seconds=600)])
    request = ok(open_request.sync(client=client, body=change))
    start = models.StartRolloutDto(request_id=request.id, hash_=request.hash_)
    print("rollout", ok(start_rollout.sync(client=client, body=start)).state)
    print("rollout", ok(finish_rollout.sync(request.id, client=client, body=models.FinishRolloutDto())).state)


def undo_latest(project_id: str) -> None:
    latest = ok(list_activity.sync(client=client, project_id=project_id)).items[0]
    print("latest activity", latest.title)
    proposal = ok(propose_undo.sync(latest.index, client=client, body=models.ProposeUndoDto()))
    undo = models.CreateChangesetDto(title="Undo", items=proposal.items, reverts=proposal.reverts)
    print("undo wrote version", ok(create_changeset.sync(client=client, body=undo)).items[0].version)


def copy_and_delete(project_id: str) -> None:
    exported = ok(export_configs.sync(project_id, client=client))
    copy = ok(create_project.sync(client=client, body=models.CreateProjectDto(name="copy")))
    imported = ok(import_configs.sync(copy.id, client=client, body=exported))
    print("imported", imported.changesets[0].items[0].key)
    ok(delete_config.sync(copy.id, "db", client=client))
    print("deleted")


def write_values_back(project_id: str) -> None:
    for item in ok(list_configs.sync(project_id, client=client)).items:
        content = ok(get_config.sync(project_id, item.key, client=client)).content
        update = models.UpdateConfigDto(content=content, expected_version=1)
        written = ok(update_config.sync(project_id, item.key, client=client, body=update))
        items = update_items(project_id, item.key, written.content, 2)
        ok(create_changeset.sync(client=client, body=models.CreateChangesetDto(title="Write back", items=items)))


def change_some_settings(project_id: str) -> None:
    ok(update_project.sync(project_id, client=client, body=models.UpdateProjectDto(name="renamed")))
    ok(set_protection.sync(project_id, client=client, body=models.SetProtectionDto(approvals=1, undo_hours=1)))


def main() -> None:
    project_id = os.environ["PROJECT_ID"]
    staging = ok(create_environment.sync(project_id, client=client, body=models.CreateEnvironmentDto(name="staging")))
    write_config(project_id)
    apply_changeset(project_id)
    roll_out(project_id)
    undo_latest(project_id)
    content = ok(read_config.sync(os.environ["API_KEY"], "db", client=client)).content
    print("read", json.dumps(content, separators=(",", ":")))
    promotion = ok(promote.sync(staging.id, client=client, body=models.PromoteDto()))
    print("promoted", promotion.changesets[0].items[0].key)
    copy_and_delete(project_id)
    write_values_back(os.environ["VALUES_PROJECT_ID"])
    change_some_settings(os.environ["PROTECTED_PROJECT_ID"])
    if ok(verify_audit.sync(client=client)).valid:
        print("audit log valid")


main()
