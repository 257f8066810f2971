import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import { pipeline, Readable } from 'node:stream';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { parseProjectName } from '../../access/projects/environment.rules';
import { requireProject } from '../../access/projects/project.rules';
import { closureOf, requireSchema } from '../../content/schemas/schema.rules';
import { hasTemplates } from '../../content/secret-values/secret.rules';
import { type FileFormat, jsonFile, type ProjectFile, yamlFile } from './project-file';
import type { NamedJson } from './yaml-jobs';

const contentTypes: Readonly<Record<FileFormat, string>> = {
  json: 'application/json; charset=utf-8',
  yaml: 'application/yaml; charset=utf-8',
};

/** Streams a project's configs as a file suitable for version control. */
@Injectable()
export class ProjectExport {
  constructor(private readonly consensus: ConsensusService) {}

  /** The response keeps streaming after this returns. A later error can only abort it. */
  send(projectId: string, prefix: string, format: FileFormat, response: Response): void {
    const { appliedIndex } = this.consensus;
    const file = this.#snapshot(projectId, prefix);
    const name = file.project.replace(/[^\w.-]+/g, '-');
    response.set({
      'Content-Type': contentTypes[format],
      'Content-Disposition': `attachment; filename="${name}.${format}"`,
      'Cache-Control': 'private, no-store',
      'X-Config-Index': String(appliedIndex),
    });
    if (response.req.method === 'HEAD') return void response.end();
    const text = format === 'json' ? jsonFile(file) : yamlFile(file);
    // Errors are ignored: either the client has disconnected, or it can tell that the file is truncated.
    pipeline(Readable.from(text), response, () => undefined);
  }

  /** Captures the rows synchronously. They are immutable, so even a slow client gets a consistent snapshot. */
  #snapshot(projectId: string, prefix: string): ProjectFile {
    const { state } = this.consensus;
    const rows = [...state.of(configs).list('byProject', [projectId], { prefix })];
    const usedSchemaIds = new Set(rows.map(({ schemaId }) => schemaId));
    const schemaContentsByName = new Map(
      [...usedSchemaIds].flatMap((id) => closureOf(state, id)).map(({ name, content }) => [name, content]),
    );
    const schemaNamesById = new Map([...usedSchemaIds].map((id) => [id, requireSchema(state, id).name]));
    const configOf = (config: ConfigEntity): NamedJson => {
      const schema = JSON.stringify(schemaNamesById.get(config.schemaId));
      const templatesFlag = hasTemplates(config) ? '"hasTemplates":true,' : '';
      return [config.key, `{"schema":${schema},${templatesFlag}"content":${config.content}}`];
    };
    return {
      project: parseProjectName(requireProject(state, projectId)).name,
      schemas: [...schemaContentsByName].sort(([a], [b]) => (a < b ? -1 : 1)),
      configs: {
        *[Symbol.iterator]() {
          for (const row of rows) yield configOf(row);
        },
      },
    };
  }
}
