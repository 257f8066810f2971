import { type Comment, type Member, quote, text, type Type, type TypeName, union, unknown } from './type';

const maxLineLength = 110;

/**
 * Renders types as TypeScript. User-supplied names, literals and comments are escaped, so that they cannot inject code.
 */
export class Declarations {
  readonly #names = new Map<TypeName, string>();
  readonly #usedNames = new Set<string>();
  readonly #queue: TypeName[] = [];

  /** Declares this type and every type that it references, in order of first use. */
  write(rootType: TypeName): string {
    this.#nameOf(rootType);
    const texts: string[] = [];
    for (let next = this.#queue.shift(); next; next = this.#queue.shift()) texts.push(this.#declare(next));
    return texts.join('\n');
  }

  #declare(typeName: TypeName): string {
    const [name, type] = [this.#nameOf(typeName), typeOf(typeName)];
    const comment = renderComment(typeName.comment, '');
    if (type.is === 'object') return `${comment}export interface ${name} ${this.#render(type, '')}\n`;
    return `${comment}${this.#renderStatement(`export type ${name} =`, type, '')}`;
  }

  #nameOf(typeName: TypeName): string {
    const existingName = this.#names.get(typeName);
    if (existingName !== undefined) return existingName;
    const preferredName = toTypeIdentifier(typeName.preferredName);
    let name = preferredName;
    for (let n = 2; this.#usedNames.has(name); n++)
      name = `${preferredName}${/\d$/.test(preferredName) ? '_' : ''}${n}`;
    this.#usedNames.add(name);
    this.#names.set(typeName, name);
    this.#queue.push(typeName);
    return name;
  }

  /** Renders `head`, the type and a semicolon. A long union is split into one member per line. */
  #renderStatement(head: string, type: Type, indent: string): string {
    const line = `${indent}${head} ${this.#render(type, indent)};\n`;
    if (type.is !== 'union' || line.length <= maxLineLength || /[{\n]/.test(line.slice(0, -1))) return line;
    const parts = type.types.map((part) => `\n${indent}  | ${this.#render(part, indent, true)}`);
    return `${indent}${head}${parts.join('')};\n`;
  }

  /** `isOperand` means that the context binds more tightly than a union, so a union needs parentheses. */
  #render(type: Type, indent: string, isOperand = false): string {
    switch (type.is) {
      case 'text':
        return type.text;
      case 'named': {
        const resolved = simplify(type.name);
        return resolved.is === 'named' ? this.#nameOf(resolved.name) : this.#render(resolved, indent, isOperand);
      }
      case 'list':
        return `${this.#render(type.items, indent, true)}[]`;
      case 'tuple': {
        const items = type.items.map((item, n) => this.#render(item, indent, true) + (n < type.required ? '' : '?'));
        const rest = type.rest ? [`...${this.#render(type.rest, indent, true)}[]`] : [];
        return `[${[...items, ...rest].join(', ')}]`;
      }
      case 'union':
      case 'intersection': {
        const parts = [...new Set(type.types.map((part) => this.#render(part, indent, true)))];
        if (parts.length === 1) return parts.join('');
        const text = parts.join(type.is === 'union' ? ' | ' : ' & ');
        return isOperand ? `(${text})` : text;
      }
      case 'object':
        return this.#renderObject(type, indent);
      default:
        return type satisfies never;
    }
  }

  #renderObject({ members, others: indexType }: Type & { readonly is: 'object' }, outerIndent: string): string {
    const indent = `${outerIndent}  `;
    const lines = members.map(({ name, type, isRequired, comment }) => {
      const head = `${memberName(name)}${isRequired ? '' : '?'}:`;
      return `${renderComment(comment, indent)}${this.#renderStatement(head, type, indent)}`;
    });
    if (indexType) lines.push(this.#renderStatement('[k: string]:', indexSignatureType(members, indexType), indent));
    return lines.length === 0 ? '{}' : `{\n${lines.join('')}${outerIndent}}`;
  }
}

/** TypeScript requires an index signature to cover the named properties too. */
function indexSignatureType(members: readonly Member[], indexType: Type): Type {
  const hasOptional = members.some(({ isRequired }) => !isRequired);
  return union([indexType, ...members.map(({ type }) => type), ...(hasOptional ? [text('undefined')] : [])]);
}

function typeOf({ preferredName, type }: TypeName): Type {
  if (!type) throw new Error(`type ${preferredName} was rendered before its schema was read`);
  return type;
}

/** Inlines trivial aliases, such as one for `number`, and replaces a purely circular type with `unknown`. */
function simplify(name: TypeName): Type {
  const type = typeOf(name);
  if (isCircular(type, name)) return unknown;
  if (type.is === 'named') return simplify(type.name);
  return type.is === 'text' ? type : { is: 'named', name };
}

/** TypeScript allows a type to reference itself in its properties and items, but not directly in its own union. */
function isCircular(type: Type, name: TypeName, seen = new Set<TypeName>()): boolean {
  if (type.is === 'union' || type.is === 'intersection') return type.types.some((part) => isCircular(part, name, seen));
  if (type.is !== 'named') return false;
  if (type.name === name) return true;
  if (seen.has(type.name)) return false;
  return isCircular(typeOf(type.name), name, seen.add(type.name));
}

function toTypeIdentifier(preferredName: string): string {
  const words = preferredName
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .split(/[^A-Za-z0-9]+/)
    .filter((word) => word !== '');
  const name = words.map((word) => word.slice(0, 1).toUpperCase() + word.slice(1)).join('');
  return /^[A-Z]/.test(name) ? name : `Schema${name}`;
}

const memberName = (name: string): string => (/^[A-Za-z_$][\w$]*$/.test(name) ? name : quote(name));

function renderComment({ text: commentText, isDeprecated }: Comment, indent: string): string {
  const lines = (commentText ?? '')
    .trim()
    .replaceAll('*/', '*\\/')
    .split(/\r\n|[\r\n\u2028\u2029]/);
  const commentLines = [
    ...lines.filter((line) => line !== '' || lines.length > 1),
    ...(isDeprecated ? ['@deprecated'] : []),
  ];
  if (commentLines.length === 0) return '';
  return `${indent}/**\n${commentLines.map((line) => `${`${indent} * ${line}`.trimEnd()}\n`).join('')}${indent} */\n`;
}
