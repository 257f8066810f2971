import { parseFileArguments } from './env-files';

describe('the file arguments of cg init', () => {
  it.each([
    ['production.env', 'production', 'production.env'],
    ['deploy/.env.prod-eu', 'prod-eu', 'deploy/.env.prod-eu'],
    ['.staging.env', 'staging', '.staging.env'],
    ['qa=vars/a=b', 'qa', 'vars/a=b'],
    ['./a=b/qa.env', 'qa', './a=b/qa.env'],
    ['app/.env', undefined, 'app/.env'],
  ])('reads %s as the environment %s', (argument, environment, path) => {
    expect(parseFileArguments([argument])).toEqual([{ environment, path }]);
  });

  it.each([
    [['vars.txt'], /as in production=vars\.txt/],
    [['.env', '.env.production'], /^\.env names no environment, and files are not merged/],
    [['.env.example', '.env.production'], /^\.env\.example looks like a template/],
    [['qa.env', '.env.QA'], /^qa\.env and \.env\.QA are both for QA/],
    [['my qa.env'], /^"my qa" cannot name the environment/],
  ])('rejects %j', (args, message) => {
    expect(() => parseFileArguments(args)).toThrow(message);
  });
});
