import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.AuditApi;
import org.openapitools.client.api.ChangesetsApi;
import org.openapitools.client.api.ConfigsApi;
import org.openapitools.client.api.EnvironmentsApi;
import org.openapitools.client.api.ProjectsApi;
import org.openapitools.client.api.ReadApi;
import org.openapitools.client.api.RequestsApi;
import org.openapitools.client.api.RolloutsApi;
import org.openapitools.client.api.SchemasApi;
import org.openapitools.client.model.ChangesetItemRequestDto;
import org.openapitools.client.model.ChangesetResultItemDto;
import org.openapitools.client.model.CreateChangesetDto;
import org.openapitools.client.model.CreateConfigDto;
import org.openapitools.client.model.CreateEnvironmentDto;
import org.openapitools.client.model.CreateProjectDto;
import org.openapitools.client.model.CreateRequestDto;
import org.openapitools.client.model.CreateRequestDtoReverts;
import org.openapitools.client.model.CreateSchemaDto;
import org.openapitools.client.model.FinishRolloutDto;
import org.openapitools.client.model.PromoteDto;
import org.openapitools.client.model.ProposeUndoDto;
import org.openapitools.client.model.RollbackDto;
import org.openapitools.client.model.SetProtectionDto;
import org.openapitools.client.model.StageDto;
import org.openapitools.client.model.StartRolloutDto;
import org.openapitools.client.model.UpdateConfigDto;
import org.openapitools.client.model.UpdateProjectDto;

/**
 * Uses either client from openapi-generator. Each story in this folder takes the same steps.
 * The null arguments are an operation's optional parameters.
 */
class Story {
  private final ApiClient client =
      Connection.connect(System.getenv("CG_URL"), System.getenv("CG_TOKEN"));
  private final ProjectsApi projects = new ProjectsApi(client);
  private final ConfigsApi configs = new ConfigsApi(client);
  private final ChangesetsApi changesets = new ChangesetsApi(client);
  private final RequestsApi requests = new RequestsApi(client);

  public static void main(String[] args) throws ApiException {
    new Story().run();
  }

  private void run() throws ApiException {
    var projectId = System.getenv("PROJECT_ID");
    var environments = new EnvironmentsApi(client);
    var environment = new CreateEnvironmentDto().name("staging");
    final var staging = environments.createEnvironment(projectId, environment, null);
    writeConfig(projectId);
    applyChangeset(projectId);
    rollOut(projectId);
    undoLatest(projectId);
    read(System.getenv("API_KEY"));
    var promotion = environments.promote(staging.getId(), null, null, null, new PromoteDto());
    System.out.println("promoted " + promotion.getChangesets().get(0).getItems().get(0).getKey());
    copyAndDelete(projectId);
    writeValuesBack(System.getenv("VALUES_PROJECT_ID"));
    changeSomeSettings(System.getenv("PROTECTED_PROJECT_ID"));
    if (new AuditApi(client).verifyAudit(null, null, null).getValid()) {
      System.out.println("audit log valid");
    }
  }

  private static List<ChangesetItemRequestDto> updateItems(
      String projectId, String key, Object content, long version) {
    return List.of(new ChangesetItemRequestDto()
        .projectId(projectId)
        .key(key)
        .operation(ChangesetItemRequestDto.OperationEnum.UPDATE)
        .content(content)
        .expectedVersion(version));
  }

  private ChangesetResultItemDto apply(CreateChangesetDto changeset) throws ApiException {
    return changesets.createChangeset(changeset, null, null, null).getItems().get(0);
  }

  private void writeConfig(String projectId) throws ApiException {
    var schema = new CreateSchemaDto().name("db").content(Map.of("type", "object"));
    var schemaId = new SchemasApi(client).createSchema(schema, null).getId();
    var config = new CreateConfigDto().key("db").schemaId(schemaId).content(Map.of("port", 5432));
    var created = configs.createConfig(projectId, config, null, null, null);
    System.out.println("created version " + created.getVersion());

    var update = new UpdateConfigDto().content(Map.of("port", 5433)).expectedVersion(1L);
    var updated = configs.updateConfig(projectId, "db", update, null, null, null, null, null);
    System.out.println("updated to version " + updated.getVersion());
    try {
      configs.updateConfig(projectId, "db", update, null, null, null, null, null);
    } catch (ApiException error) {
      // The two libraries have no JSON parser in common.
      var code = error.getResponseBody().replaceAll(".*\"code\":\"([^\"]+)\".*", "$1");
      System.out.println("conflict " + error.getCode() + " " + code);
    }

    var rollback = new RollbackDto().targetVersion(1L).expectedVersion(2L);
    var result = configs.rollbackConfig(projectId, "db", rollback, null, null, null, null, null);
    System.out.println("rolled back to version " + result.getVersion());
  }

  private void applyChangeset(String projectId) throws ApiException {
    var items = updateItems(projectId, "db", Map.of("port", 5434), 3);
    var changeset = new CreateChangesetDto().title("Move").items(items);
    var changes = apply(changeset.dryRun(true)).getChanges();
    System.out.println("dry run changes " + changes.get(0).getPointer());
    System.out.println("changeset wrote version " + apply(changeset.dryRun(false)).getVersion());
  }

  private void rollOut(String projectId) throws ApiException {
    var change = new CreateRequestDto()
        .title("Roll out")
        .items(updateItems(projectId, "db", Map.of("port", 5435), 4))
        .stages(List.of(new StageDto().percent(100L).seconds(600L)));
    var request = requests.openRequest(change, null, null, null);
    var rollouts = new RolloutsApi(client);
    var start = new StartRolloutDto().requestId(request.getId()).hash(request.getHash());
    var started = rollouts.startRollout(start, null);
    System.out.println("rollout " + started.getState());
    var finished = rollouts.finishRollout(request.getId(), null, new FinishRolloutDto());
    System.out.println("rollout " + finished.getState());
  }

  private void undoLatest(String projectId) throws ApiException {
    var activity = changesets.listActivity(
        null, null, null, null, null, projectId,
        null, null, null, null, null, null, null, null, null);
    var latest = activity.getItems().get(0);
    System.out.println("latest activity " + latest.getTitle());
    var proposal =
        changesets.proposeUndo(latest.getIndex(), null, null, null, new ProposeUndoDto());
    var undo = new CreateChangesetDto()
        .title("Undo")
        .items(proposal.getItems())
        .reverts(new CreateRequestDtoReverts(proposal.getReverts()));
    System.out.println("undo wrote version " + apply(undo).getVersion());
  }

  private void read(String apiKey) throws ApiException {
    var config = new ReadApi(client)
        .readConfig(apiKey, "db", null, null, null, null, null, null, null, null, null);
    var content = (Map<?, ?>) config.getContent();
    System.out.println("read {\"port\":" + content.get("port") + "}");
  }

  private void copyAndDelete(String projectId) throws ApiException {
    var exported = configs.exportConfigs(projectId, null, null, null, null, null);
    var copyId = projects.createProject(new CreateProjectDto().name("copy"), null).getId();
    var imported =
        configs.importConfigs(copyId, exported, null, null, null, null, null, null, null, null);
    System.out.println("imported " + imported.getChangesets().get(0).getItems().get(0).getKey());
    configs.deleteConfig(copyId, "db", null, null, null, null, null, null, null, null, null);
    System.out.println("deleted");
  }

  private void writeValuesBack(String projectId) throws ApiException {
    var page = configs.listConfigs(
        projectId, null, null, null, null, null, null, null, null, null, null);
    for (var item : page.getItems()) {
      var key = item.getKey();
      var content = configs.getConfig(projectId, key, null, null, null, null, null).getContent();
      var update = new UpdateConfigDto().content(content).expectedVersion(1L);
      try {
        var written = configs.updateConfig(projectId, key, update, null, null, null, null, null);
        var items = updateItems(projectId, key, written.getContent(), 2);
        apply(new CreateChangesetDto().title("Write back").items(items));
      } catch (ApiException error) {
        // Gson omits null content. The test checks which values were written.
        if (content != null || error.getCode() != 400) {
          throw error;
        }
      }
    }
  }

  private void changeSomeSettings(String projectId) throws ApiException {
    projects.updateProject(projectId, new UpdateProjectDto().name("renamed"), null, null);
    requests.setProtection(projectId, new SetProtectionDto().approvals(1L).undoHours(1L), null);
  }
}
