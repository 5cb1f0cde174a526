// Assigns the errors of a refused change to the fields of its form.
//
// The frontend joins its errors with "; ". Most have the form "OBJECT: PATH: message", where the
// path is that in the configuration, such as pools[1]/pool. A form's fields are named by it.

/** The errors that belong to no field are under this key. */
export const GENERAL = "";
export type FieldErrors = Record<string, string>;

/** Kea's wordings, which name no path. */
const WITHOUT_PATH: [RegExp, string][] = [
  [/subnet with the prefix of/, "subnet"],
  [/ID of the new IPv. subnet/, "id"],
  [/subnet-id|subnet with ID of .* is not configured/i, "subnet-id"],
  [/valid-lifetime/, "valid-lifetime"],
  [/\bcode\b/, "name"],
  [/duplicate entry error: a reservation of \S+ already exists for another/, "ip-address"],
  [/duplicate entry error/, "identifier"],
];

/** Thrown by a form that can tell what is wrong without asking the frontend. */
export class FieldError extends Error {
  constructor(
    readonly field: string,
    message: string,
  ) {
    super(message);
  }
}

function place(error: string, fields: string[]): [field: string, message: string] {
  const [, path = "", message = ""] =
    /(?:^|: )(?:\w+\/)*?([a-z][\w[\]/-]*): (.*)/s.exec(error) ?? [];
  const steps = path
    .replace(/\b(hw-address|duid|client-id|circuit-id|flex-id)$/, "identifier")
    .replace(/\bip-addresses\b/, "ip-address")
    .split(/(?=[/[])/);
  // A path may lead into a field's value, such as prefixes[0], or begin above the form's object.
  for (let first = 0; first < steps.length; first++) {
    for (let end = steps.length; end > first; end--) {
      const field = steps.slice(first, end).join("").replace(/^\//, "");
      if (fields.includes(field)) return [field, message];
    }
  }
  const known = WITHOUT_PATH.find(([words, field]) => words.test(error) && fields.includes(field));
  return [known?.[1] ?? GENERAL, error];
}

export function fieldErrors(text: string, fields: string[]): FieldErrors {
  const errors: FieldErrors = {};
  for (const error of text.split(/; (?=DHCPv[46] |[a-z][\w[\]/-]*: )/)) {
    const [field, message] = place(error, fields);
    errors[field] = errors[field] ? `${errors[field]}; ${message}` : message;
  }
  return errors;
}
