// Search, links and keys. The page is complete without them. Text from the page only ever becomes text, never markup.
"use strict";
{
  const byId = (id) => document.getElementById(id);
  const query = byId("query"), results = byId("results");
  const [status, list] = results.children;

  function element(tag, ...children) {
    const e = document.createElement(tag);
    e.append(...children);
    return e;
  }

  // Going somewhere

  // show unfolds what hides an element, and moves there.
  function show(target) {
    for (let e = target; e; e = e.parentElement) {
      if (e.localName === "details") e.open = true;
    }
    document.querySelector(".here")?.classList.remove("here");
    if (target.localName !== "section") target.classList.add("here");
    const handle = target.querySelector(":scope > summary") ?? target;
    if (handle.tabIndex < 0) handle.tabIndex = -1;
    handle.focus({preventScroll: true});
    target.scrollIntoView({block: target.matches("section, .tree") ? "start" : "center"});
  }

  // follow goes to the place in the address. If the page does not have that machine, the search says so.
  function follow() {
    const id = location.hash.slice(1).replace(/#|%23/, "-"), target = byId(id);
    const name = /^([a-z][a-z-]{0,39})-(\d{1,10})$/.exec(id);
    if (target) {
      show(target);
    } else if (name) {
      query.value = `${name[1]}#${name[2]}`;
      search();
    }
  }

  // Back returns to where the reader was. Going somewhere can unfold what is above that, so a place is an element and its distance
  // from the top of the window. The history can only hold its key.
  const places = new Map();

  // elementInSight returns one that begins in the window. One that begins higher can grow without moving.
  function elementInSight() {
    for (let y = innerHeight / 2; y < innerHeight; y += 16) {
      const element = document.elementFromPoint(innerWidth / 2, y);
      if (element?.getBoundingClientRect().top >= 0) return element;
    }
    return document.elementFromPoint(innerWidth / 2, innerHeight / 2) ?? document.body;
  }

  function rememberPlace(link) {
    const element = link?.closest("main") ? link : elementInSight();
    const key = Math.random();
    places.set(key, {element, top: element.getBoundingClientRect().top});
    history.replaceState(key, "");
  }

  function returnTo({element, top}) {
    document.querySelector(".here")?.classList.remove("here");
    element.focus({preventScroll: true});
    scrollBy(0, element.getBoundingClientRect().top - top);
  }

  addEventListener("hashchange", () => places.has(history.state) ? returnTo(places.get(history.state)) : follow());
  addEventListener("click", (event) => {
    if (!event.target.closest("#search")) results.hidden = true;
    const link = event.target.closest("a");
    if (link?.getAttribute("href") === location.hash) follow(); // the address does not change
    else if (link) rememberPlace(link);
  });

  // What kinds and states mean is only in the glossary, to save room. A row gets a copy when it opens.
  document.addEventListener("toggle", ({target}) => {
    if (!target.matches(".step[open]") || target.querySelector(".doc")) return;
    for (const term of target.querySelectorAll(".term")) {
      term.parentElement.append(" ", element("span", byId(term.hash.slice(1)).querySelector(".doc").textContent));
      term.parentElement.lastChild.className = "doc";
    }
  }, true);

  // Search

  const resultsMax = 60, context = 50;
  let index;

  // words returns the text of an element, without its bars, its marks and its copies from the glossary.
  function words(e) {
    if (e.nodeType === Node.TEXT_NODE) return e.data;
    if (e.localName === "svg" || e.localName === "i" || (e.className === "doc" && e.closest(".step"))) return " ";
    return Array.from(e.childNodes, words).join("") + (e.localName === "p" ? " " : "");
  }

  const line = (e) => words(e).replace(/\s+/g, " ").trim();

  // entry returns what can be found in an element. A result always shows the title, and the rest only where it matches.
  function entry(hit) {
    const target = hit.localName === "summary" ? hit.parentElement : hit;
    const step = target.matches(".step") ? target : target.querySelector(".step");
    const title = line(hit === step ? step.querySelector("p") : hit), rest = step ? line(step) : "";
    return {target, title, rest};
  }

  // terms returns a pattern for each part of a query. A number or a single letter belongs to the word before it, as in "set a 1".
  // A term matches whole words, so "300" does not find 2300, 2.300 or exec#300. Only its last word may be incomplete.
  function terms(text) {
    const all = [];
    for (const word of text.split(/[\s"“”]+/).filter(Boolean)) {
      if (all.length > 0 && /^(\d[\d.,]*|[nµm]s|\p{L})$/iu.test(word)) all.at(-1).push(word);
      else all.push([word]);
    }
    return all.map((words) => {
      const before = /^\d/.test(words[0]) ? "^|[^\\w#.,]" : /^\w/.test(words[0]) ? "^|\\W" : "";
      const noUnit = words.length > 1 ? "|\\s[nµm]?s\\b" : ""; // "write 300" is not "write 300 ms"
      const after = /\d$/.test(words.at(-1)) ? `(?!\\w|[.,]\\d${noUnit})` : words.length > 1 ? "(?!\\w)" : "";
      const literal = words.map((word) => word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join('[\\s"“”]+');
      return new RegExp(`(${before})(${literal})${after}`, "i");
    });
  }

  // marked returns the parts of a text, with a mark around a term. It keeps some characters on each side.
  function marked(text, term, keep) {
    const match = term.exec(text);
    if (!match) return [text];
    const at = match.index + match[1].length, end = at + match[2].length;
    return [at > keep ? "…" : "", text.slice(Math.max(0, at - keep), at), element("mark", text.slice(at, end)),
      text.slice(end, end + keep), text.length > end + keep ? "…" : ""];
  }

  function result({target, title, rest}, wanted) {
    const inTitle = (term) => term.test(title), other = wanted.find((term) => !inTitle(term));
    const tree = target.parentElement.closest(".tree");
    const where = tree ? line(tree.firstElementChild) : target.closest(".group, section").querySelector("h2, h3")?.textContent ?? "Summary";
    const button = element("button", ...marked(title, wanted.find(inTitle) ?? other, 3 * context));
    if (other) button.append(element("small", ...marked(rest, other, context)));
    button.append(element("small", "in: " + where));
    button.addEventListener("click", () => {
      results.hidden = true;
      rememberPlace();
      const anchor = target.closest("[id]").id; // a line without an id still needs an entry in the history
      if (location.hash !== "#" + anchor) history.pushState(null, "", "#" + anchor);
      show(target);
    });
    return element("li", button);
  }

  function search() {
    const wanted = terms(query.value);
    results.hidden = wanted.length === 0;
    if (results.hidden) return;
    index ??= Array.from(document.querySelectorAll(".hit"), entry);
    const found = index.filter(({title, rest}) => wanted.every((term) => term.test(title) || term.test(rest)));
    const named = byId(query.value.trim().toLowerCase().split(" ")[0].replace("#", "-"));
    const rank = ({target}) => target === named ? 0 : target.parentElement.closest(".tree, #glossary, .printed") ? 2 : 1;
    const best = found.map((f) => [rank(f), f]).sort((a, b) => a[0] - b[0]).slice(0, resultsMax);
    list.replaceChildren(...best.map(([, f]) => result(f, wanted)));
    const counted = found.length === 0 ? "This page does not contain that."
      : found.length > resultsMax ? `The first ${resultsMax} of ${found.length.toLocaleString("en")} results. Add a word to get fewer.`
      : found.length === 1 ? "1 result." : `${found.length} results.`;
    status.textContent = `${counted} ${byId("leftout")?.textContent ?? ""}`;
  }

  query.addEventListener("input", search);
  query.addEventListener("focus", search);

  // The results cover a part of the page, so they close when the focus moves there.
  let focusOnPage;
  addEventListener("focusin", ({target}) => {
    if (target.closest("#search")) return;
    focusOnPage = target;
    results.hidden = true;
  });

  function closeSearch() {
    if (document.activeElement.closest("#search")) {
      document.activeElement.blur();
      focusOnPage?.focus({preventScroll: true});
    }
    results.hidden = true;
  }

  // Keys

  function move(among, from, by) {
    among[among.indexOf(from) + by]?.focus();
  }

  const isVisible = (summary) => !summary.parentElement.parentElement.closest("details:not([open])");

  function searchKey({key, target}) {
    if (key === "Enter" && target === query) {
      if (!results.hidden) list.querySelector("button")?.click();
    } else if (key === "ArrowDown" || key === "ArrowUp") {
      move([query, ...list.querySelectorAll("button")], target, key === "ArrowDown" ? 1 : -1);
    } else {
      return false;
    }
    return true;
  }

  function treeKey({key, target}) {
    let details = target.parentElement;
    if (details.matches(".fold")) details = details.previousElementSibling;
    if (key === "ArrowDown" || key === "ArrowUp") {
      const lines = [...target.closest("section").querySelectorAll(":not(.fold) > summary")].filter(isVisible);
      move(lines, details.firstElementChild, key === "ArrowDown" ? 1 : -1);
    } else if (key === "ArrowRight" || key === "ArrowLeft") {
      const fold = details.matches(".step") ? details.parentElement.querySelector(":scope > .fold") : details;
      if (fold) fold.open = key === "ArrowRight";
    } else {
      return false;
    }
    return true;
  }

  addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "/" && event.target !== query) {
      query.focus({preventScroll: true});
      query.select();
      event.preventDefault();
    } else if (event.key === "Escape") {
      closeSearch();
      event.preventDefault(); // the browser would clear the query
    } else if (event.target.closest("#search") ? searchKey(event) : event.target.localName === "summary" && treeKey(event)) {
      event.preventDefault();
    }
  });

  byId("search").hidden = byId("keys").hidden = false;
  follow();
}
