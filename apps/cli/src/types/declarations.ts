import type { Comment, Member, Type, TypeName } from './type';
import { quote, text, union, unknown } from './type';

const longestLine = 110;

/**
 * Renders types as TypeScript. User-supplied names, literals and comments are escaped, so that they cannot inject code.
 */
export class Declarations {
  readonly #names = new Map<TypeName, string>();
  readonly #taken = new Set<string>();
  readonly #waiting: TypeName[] = [];

  /** Declares this type and every type that it references, in order of first use. */
  write(first: TypeName): string {
    this.#nameOf(first);
    const texts: string[] = [];
    for (let next = this.#waiting.shift(); next; next = this.#waiting.shift()) texts.push(this.#declare(next));
    return texts.join('\n');
  }

  #declare(declared: TypeName): string {
    const [name, type] = [this.#nameOf(declared), typeOf(declared)];
    const comment = commentText(declared.comment, '');
    if (type.is === 'object') return `${comment}export interface ${name} ${this.#textOf(type, '')}\n`;
    return `${comment}${this.#withType(`export type ${name} =`, type, '')}`;
  }

  #nameOf(declared: TypeName): string {
    const known = this.#names.get(declared);
    if (known !== undefined) return known;
    const wanted = typeNameOf(declared.wanted);
    let name = wanted;
    for (let n = 2; this.#taken.has(name); n++) name = `${wanted}${/\d$/.test(wanted) ? '_' : ''}${n}`;
    this.#taken.add(name);
    this.#names.set(declared, name);
    this.#waiting.push(declared);
    return name;
  }

  /** Renders `head`, the type and a semicolon. A long union is split into one member per line. */
  #withType(head: string, type: Type, indent: string): string {
    const line = `${indent}${head} ${this.#textOf(type, indent)};\n`;
    if (type.is !== 'union' || line.length <= longestLine || /[{\n]/.test(line.slice(0, -1))) return line;
    const parts = type.types.map((one) => `\n${indent}  | ${this.#textOf(one, indent, true)}`);
    return `${indent}${head}${parts.join('')};\n`;
  }

  /** `isOperand` means that the context binds more tightly than a union, so a union needs parentheses. */
  #textOf(type: Type, indent: string, isPart = false): string {
    switch (type.is) {
      case 'text':
        return type.text;
      case 'named': {
        const shown = typeToWrite(type.name);
        return shown.is === 'named' ? this.#nameOf(shown.name) : this.#textOf(shown, indent, isPart);
      }
      case 'list':
        return `${this.#textOf(type.items, indent, true)}[]`;
      case 'tuple': {
        const items = type.items.map((item, n) => this.#textOf(item, indent, true) + (n < type.required ? '' : '?'));
        const rest = type.rest ? [`...${this.#textOf(type.rest, indent, true)}[]`] : [];
        return `[${[...items, ...rest].join(', ')}]`;
      }
      case 'union':
      case 'intersection': {
        const parts = [...new Set(type.types.map((one) => this.#textOf(one, indent, true)))];
        if (parts.length === 1) return parts.join('');
        const text = parts.join(type.is === 'union' ? ' | ' : ' & ');
        return isPart ? `(${text})` : text;
      }
      case 'object':
        return this.#objectText(type, indent);
      default:
        return type satisfies never;
    }
  }

  #objectText({ members, others }: Type & { readonly is: 'object' }, outer: string): string {
    const indent = `${outer}  `;
    const lines = members.map(({ name, type, isRequired, comment }) => {
      const head = `${memberName(name)}${isRequired ? '' : '?'}:`;
      return `${commentText(comment, indent)}${this.#withType(head, type, indent)}`;
    });
    if (others) lines.push(this.#withType('[k: string]:', othersOf(members, others), indent));
    return lines.length === 0 ? '{}' : `{\n${lines.join('')}${outer}}`;
  }
}

/** TypeScript requires an index signature to cover the named properties too. */
function othersOf(members: readonly Member[], others: Type): Type {
  const isAnyMissing = members.some(({ isRequired }) => !isRequired);
  return union([others, ...members.map(({ type }) => type), ...(isAnyMissing ? [text('undefined')] : [])]);
}

function typeOf({ wanted, type }: TypeName): Type {
  if (!type) throw new Error(`type ${wanted} was rendered before its schema was read`);
  return type;
}

/** Inlines trivial aliases, such as one for `number`, and replaces a purely circular type with `unknown`. */
function typeToWrite(name: TypeName): Type {
  const type = typeOf(name);
  if (consistsOf(type, name)) return unknown;
  if (type.is === 'named') return typeToWrite(type.name);
  return type.is === 'text' ? type : { is: 'named', name };
}

/** TypeScript allows a type to reference itself in its properties and items, but not directly in its own union. */
function consistsOf(type: Type, name: TypeName, seen = new Set<TypeName>()): boolean {
  if (type.is === 'union' || type.is === 'intersection') return type.types.some((one) => consistsOf(one, name, seen));
  if (type.is !== 'named') return false;
  if (type.name === name) return true;
  if (seen.has(type.name)) return false;
  return consistsOf(typeOf(type.name), name, seen.add(type.name));
}

function typeNameOf(wanted: string): string {
  const words = wanted
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .split(/[^A-Za-z0-9]+/)
    .filter((word) => word !== '');
  const name = words.map((word) => word.slice(0, 1).toUpperCase() + word.slice(1)).join('');
  return /^[A-Z]/.test(name) ? name : `Schema${name}`;
}

const memberName = (name: string): string => (/^[A-Za-z_$][\w$]*$/.test(name) ? name : quote(name));

function commentText({ text: words, isDeprecated }: Comment, indent: string): string {
  const lines = (words ?? '')
    .trim()
    .replaceAll('*/', '*\\/')
    .split(/\r\n|[\r\n\u2028\u2029]/);
  const all = [...lines.filter((line) => line !== '' || lines.length > 1), ...(isDeprecated ? ['@deprecated'] : [])];
  if (all.length === 0) return '';
  return `${indent}/**\n${all.map((line) => `${`${indent} * ${line}`.trimEnd()}\n`).join('')}${indent} */\n`;
}
