"""The plain sentence with which every refusal, wait and stop begins. Pure, and imports nothing else of Jetbridge.

A ``Sentence`` is a code with fields. ``wording.py`` has the words for each code, and ``template.py`` their syntax.
"""

from jetbridge.sentences.sentence import Sentence

__all__ = ["Sentence"]
