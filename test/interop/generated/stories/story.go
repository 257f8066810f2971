// Uses the client from oapi-codegen. Each story in this folder takes the same steps.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"

	"example.com/tool/api"
)

var (
	ctx    = context.Background()
	client = must(connect(os.Getenv("CG_URL"), os.Getenv("CG_TOKEN")))
)

type response interface {
	StatusCode() int
	GetBody() []byte
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func ok[T response](result T, err error) T {
	if must(result, err).StatusCode() >= 300 {
		panic(string(result.GetBody()))
	}
	return result
}

func ptr[T any](value T) *T {
	return &value
}

func port(number int) json.RawMessage {
	return must(json.Marshal(map[string]int{"port": number}))
}

func updateItems(projectID, key string, content json.RawMessage, version int64) []api.ChangesetItemRequestDto {
	return []api.ChangesetItemRequestDto{
		{ProjectId: projectID, Key: key, Operation: "update", Content: content, ExpectedVersion: &version},
	}
}

func writeConfig(projectID string) {
	schema := api.CreateSchemaDto{Name: "db", Content: json.RawMessage(`{"type": "object"}`)}
	schemaID := ok(client.CreateSchemaWithResponse(ctx, nil, schema)).JSON201.Id
	config := api.CreateConfigDto{Key: "db", SchemaId: schemaID, Content: port(5432)}
	created := ok(client.CreateConfigWithResponse(ctx, projectID, nil, config)).JSON201
	fmt.Println("created version", created.Version)

	update := api.UpdateConfigDto{Content: port(5433), ExpectedVersion: &created.Version}
	updated := ok(client.UpdateConfigWithResponse(ctx, projectID, "db", nil, update)).JSON200
	fmt.Println("updated to version", updated.Version)
	problem := must(client.UpdateConfigWithResponse(ctx, projectID, "db", nil, update)).ApplicationproblemJSON409
	fmt.Println("conflict", problem.Status, problem.Code)

	rollback := api.RollbackDto{TargetVersion: 1, ExpectedVersion: &updated.Version}
	rolledBack := ok(client.RollbackConfigWithResponse(ctx, projectID, "db", nil, rollback)).JSON200
	fmt.Println("rolled back to version", rolledBack.Version)
}

func applyChangeset(projectID string) {
	body := api.CreateChangesetDto{Title: "Move", Items: updateItems(projectID, "db", port(5434), 3), DryRun: ptr(true)}
	changes := *ok(client.CreateChangesetWithResponse(ctx, nil, body)).JSON200.Items[0].Changes
	fmt.Println("dry run changes", changes[0].Pointer)
	body.DryRun = nil
	changeset := ok(client.CreateChangesetWithResponse(ctx, nil, body)).JSON201
	fmt.Println("changeset wrote version", changeset.Items[0].Version)
}

func rollOut(projectID string) {
	items := updateItems(projectID, "db", port(5435), 4)
	body := api.CreateRequestDto{Title: "Roll out", Items: &items, Stages: &[]api.StageDto{{Percent: 100, Seconds: 600}}}
	request := ok(client.OpenRequestWithResponse(ctx, nil, body)).JSON201
	start := api.StartRolloutDto{RequestId: request.Id, Hash: request.Hash}
	fmt.Println("rollout", ok(client.StartRolloutWithResponse(ctx, nil, start)).JSON201.State)
	finished := ok(client.FinishRolloutWithResponse(ctx, request.Id, nil, api.FinishRolloutDto{})).JSON200
	fmt.Println("rollout", finished.State)
}

func undoLatest(projectID string) {
	latest := ok(client.ListActivityWithResponse(ctx, &api.ListActivityParams{ProjectId: &projectID})).JSON200.Items[0]
	fmt.Println("latest activity", *latest.Title)
	proposal := ok(client.ProposeUndoWithResponse(ctx, latest.Index, nil, api.ProposeUndoDto{})).JSON200
	var reverts api.CreateChangesetDto_Reverts
	if err := reverts.FromCreateChangesetDtoReverts0(proposal.Reverts); err != nil {
		panic(err)
	}
	undo := api.CreateChangesetDto{Title: "Undo", Items: proposal.Items, Reverts: &reverts}
	fmt.Println("undo wrote version", ok(client.CreateChangesetWithResponse(ctx, nil, undo)).JSON201.Items[0].Version)
}

func copyAndDelete(projectID string) {
	exported := ok(client.ExportConfigsWithResponse(ctx, projectID, nil)).JSON200
	copyID := ok(client.CreateProjectWithResponse(ctx, nil, api.CreateProjectDto{Name: "copy"})).JSON201.Id
	imported := ok(client.ImportConfigsWithResponse(ctx, copyID, nil, *exported)).JSON200
	fmt.Println("imported", imported.Changesets[0].Items[0].Key)
	ok(client.DeleteConfigWithResponse(ctx, copyID, "db", nil))
	fmt.Println("deleted")
}

func writeValuesBack(projectID string) {
	for _, item := range ok(client.ListConfigsWithResponse(ctx, projectID, nil)).JSON200.Items {
		config := ok(client.GetConfigWithResponse(ctx, projectID, item.Key, nil)).JSON200
		update := api.UpdateConfigDto{Content: config.Content, ExpectedVersion: &config.Version}
		written := ok(client.UpdateConfigWithResponse(ctx, projectID, item.Key, nil, update)).JSON200
		items := updateItems(projectID, item.Key, written.Content, 2)
		ok(client.CreateChangesetWithResponse(ctx, nil, api.CreateChangesetDto{Title: "Write back", Items: items}))
	}
}

func changeSomeSettings(projectID string) {
	ok(client.UpdateProjectWithResponse(ctx, projectID, nil, api.UpdateProjectDto{Name: ptr("renamed")}))
	ok(client.SetProtectionWithResponse(ctx, projectID, nil, api.SetProtectionDto{Approvals: 1, UndoHours: ptr[int64](1)}))
}

func main() {
	projectID, apiKey := os.Getenv("PROJECT_ID"), os.Getenv("API_KEY")
	staging := ok(client.CreateEnvironmentWithResponse(ctx, projectID, nil, api.CreateEnvironmentDto{Name: "staging"}))
	writeConfig(projectID)
	applyChangeset(projectID)
	rollOut(projectID)
	undoLatest(projectID)
	fmt.Println("read", string(ok(client.ReadConfigWithResponse(ctx, apiKey, "db", nil)).JSON200.Content))
	promotion := ok(client.PromoteWithResponse(ctx, staging.JSON201.Id, nil, api.PromoteDto{})).JSON200
	fmt.Println("promoted", promotion.Changesets[0].Items[0].Key)
	copyAndDelete(projectID)
	writeValuesBack(os.Getenv("VALUES_PROJECT_ID"))
	changeSomeSettings(os.Getenv("PROTECTED_PROJECT_ID"))
	if ok(client.VerifyAuditWithResponse(ctx, nil)).JSON200.Valid {
		fmt.Println("audit log valid")
	}
}
