// The software that a guest installs: the form's fields, and the server properties that ask for it.

import { get, OURS } from "../lib/api.js";
import { h } from "../lib/dom.js";
import { checkbox } from "./forms.js";
import { hint, withCommands } from "./ui.js";

export const [RECIPES_KEY, LICENCE_KEY] = ["jetbridge:recipes", "jetbridge:accept_licence"];
const [RECIPE, LICENCE] = ["recipe:", "licence:"];

/** @returns {Promise<OfferedRecipe[]>} */
export const loadRecipes = async () => (await get(`${OURS}/recipes`)).recipes;

/** @param {string | undefined} value a property that holds a list */
const listed = (value) => (value ?? "").split(",").map((each) => each.trim());

/**
 * Returns a box for each recipe, and one for its licence. `forNewServer` applies the defaults of a new server, whose
 * form is then sent only with the licence or without its recipe.
 * @param {OfferedRecipe[]} recipes @param {Record<string, string>} properties those of an existing server
 */
export function recipeFields(recipes, properties = {}) {
  /** @type {string[] | undefined} */
  let vendors;
  let isNew = false;
  const rows = recipes.map((recipe) => {
    const { name, title, description, licence } = recipe;
    const label = checkbox(
      RECIPE + name,
      [title, hint(withCommands(description))],
      listed(properties[RECIPES_KEY]).includes(name),
    );
    const box = /** @type {HTMLInputElement} */ (label.control);
    const terms = h("fieldset", "licence", licence && licenceBox(licence, title, listed(properties[LICENCE_KEY])));
    function showTerms() {
      const applies = box.checked && licence && (vendors?.includes(licence.vendor_id) ?? true);
      Object.assign(terms, { hidden: !applies, disabled: !applies });
      const consent = terms.querySelector("input");
      consent?.setCustomValidity(
        isNew && !consent.checked ? `Accept the licence, or untick "${title}" under More options.` : "",
      );
    }
    box.addEventListener("change", showTerms);
    terms.addEventListener("change", showTerms);
    showTerms();
    return { recipe, label, box, terms, showTerms };
  });
  let hadGpus = false;
  /** @param {boolean} hasGpus @param {string[]} [toInstall] the PCI vendor IDs of those that need a driver, if known */
  function forNewServer(hasGpus, toInstall) {
    isNew = true;
    vendors = toInstall;
    for (const { label, box, showTerms } of rows.filter((each) => each.recipe.default_with_gpu)) {
      if (hasGpus !== hadGpus) box.checked = hasGpus;
      label.hidden = !hasGpus;
      showTerms();
    }
    hadGpus = hasGpus;
  }
  const boxes = rows.map(({ label, terms }) => [label, terms]);
  return Object.assign(h("fieldset", "field", h("legend", "", "Software"), boxes), {
    forNewServer,
    /** A form that folds the boxes away takes these out of them. */
    licences: rows.map(({ terms }) => terms),
  });
}

/** @param {LicenceView} licence @param {string} software @param {string[]} accepted */
const licenceBox = ({ name, title, url }, software, accepted) =>
  checkbox(
    LICENCE + name,
    [
      "I accept the ",
      h("a", { href: url, target: "_blank", rel: "noreferrer" }, title),
      hint(`This vendor's ${software} is installed only if you accept.`),
    ],
    accepted.includes(name),
  );

/** The reverse of `recipeProperties`. @param {Record<string, string>} properties */
export function recipeValues(properties) {
  /** @param {string} prefix @param {string} key */
  const ticked = (prefix, key) =>
    listed(properties[key]).flatMap((name) => (name && name !== "none" ? [[prefix + name, "true"]] : []));
  return Object.fromEntries([...ticked(RECIPE, RECIPES_KEY), ...ticked(LICENCE, LICENCE_KEY)]);
}

/** Returns the server properties for the values of `recipeFields`. @param {Record<string, string>} values */
export function recipeProperties(values) {
  /** @param {string} prefix */
  const ticked = (prefix) =>
    Object.keys(values)
      .filter((name) => name.startsWith(prefix) && values[name])
      .map((name) => name.slice(prefix.length))
      .join();
  /** @type {Record<string, string>} */
  const properties = { [RECIPES_KEY]: ticked(RECIPE) || "none" };
  if (ticked(LICENCE)) properties[LICENCE_KEY] = ticked(LICENCE);
  return properties;
}
