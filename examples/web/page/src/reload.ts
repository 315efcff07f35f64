// Turns the request to reload into a link, because an installed app has no toolbar. A link in the HTML would lose the
// fragment. This script must load when main.js does not, so its name has no version, and it must suit every release's page.

for (const link of document.querySelectorAll<HTMLAnchorElement>("#incomplete a")) {
  link.href = location.href;
  link.addEventListener("click", (event) => {
    event.preventDefault();
    location.reload();
  });
}
