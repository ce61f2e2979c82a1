"""/jetbridge/v1/recipes: lists the recipes that a create request can name."""

from __future__ import annotations

from fastapi import APIRouter

from jetbridge.api.call import ServicesOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.policy import needs
from jetbridge.api.results import returns
from jetbridge.config.recipe_options import NO_MIRROR
from jetbridge.model.guests.recipes import RECIPES
from jetbridge.views.recipes import RecipeList

router = APIRouter(prefix=PREFIX)


@router.get("/recipes", dependencies=[needs("jetbridge:servers:list")], **returns(RecipeList))
def index(services: ServicesOf) -> RecipeList:
    """List the ``recipes`` for the server property ``jetbridge:recipes``.

    A client offers those with ``default_with_gpu`` by default for a flavor with a GPU. For a GPU of its ``vendor_id``,
    a recipe needs the ``name`` of its ``licence`` in the property ``jetbridge:accept_licence``. Ask the user first.
    Unless the site ``uses_nvidia_repository``, Debian guests get Debian's older driver.
    """
    return {
        "recipes": [
            {
                "name": name,
                "title": each.title,
                "description": each.description,
                "default_with_gpu": each.default_with_gpu,
                "licence": each.licence.view() if each.licence else None,
            }
            for name, each in RECIPES.items()
        ],
        "uses_nvidia_repository": services.settings.recipes_nvidia_mirror != NO_MIRROR,
    }
