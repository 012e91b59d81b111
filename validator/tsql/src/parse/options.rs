//! The lists of options of a group and of a replica.

use callboard_check::words::group_options::{Form, OPTIONS, OptionName, Scope};

use super::{Parsed, Parser};
use crate::statement::{OptionValue, Setting};

impl Parser<'_> {
    /// Reads `(OPTION = value, ...)`.
    pub(super) fn options(&mut self, scope: Scope) -> Parsed<Vec<Setting>> {
        let all = self.in_parentheses(|parser| parser.list(|parser| parser.option(scope)))?.concat();
        let is_repeated = |name: &OptionName| all.iter().filter(|one| one.name == *name).count() > 1;
        match OPTIONS.iter().map(|row| row.0).find(is_repeated) {
            Some(name) => Err(self.error(format!("{} is given twice", name.keyword()))),
            None => Ok(all),
        }
    }

    fn option(&mut self, scope: Scope) -> Parsed<Vec<Setting>> {
        for (keyword, role) in
            [("PRIMARY_ROLE", Scope::PrimaryRole), ("SECONDARY_ROLE", Scope::SecondaryRole)]
        {
            if scope == Scope::Replica && self.eat(keyword) {
                return self.options(role);
            }
        }
        let Some(&(name, _, keyword, form, _)) = OPTIONS.iter().find(|row| row.1 == scope && self.eat(row.2))
        else {
            let owner = if scope == Scope::Group { "group" } else { "replica" };
            return Err(self.expected(&format!("an option of the {owner}")));
        };
        let mut settings = vec![Setting { name, value: self.option_value(keyword, form)? }];
        // These follow CONTAINED without a comma.
        if name == OptionName::Contained && !self.sees(",") && !self.sees(")") && !self.sees(keyword) {
            settings.extend(self.option(scope)?);
        }
        Ok(settings)
    }

    fn option_value(&mut self, keyword: &str, form: Form) -> Parsed<OptionValue> {
        if !matches!(form, Form::Flag) {
            self.expect("=")?;
        }
        match form {
            Form::Flag => Ok(OptionValue::Word("ON")),
            Form::Words(words) => match words.iter().find(|word| self.eat(word)) {
                Some(word) => Ok(OptionValue::Word(word)),
                None => Err(self.expected(&format!("{} for {keyword}", words.join(" or ")))),
            },
            Form::Number(min, max) => self.number(keyword, min, max).map(OptionValue::Number),
            Form::Text if keyword.ends_with("ROUTING_URL") && self.eat("NONE") => {
                Ok(OptionValue::Word("NONE"))
            }
            Form::Text => self.text().map(OptionValue::Text),
            Form::Routes if self.eat("NONE") => Ok(OptionValue::Routes(Vec::new())),
            Form::Routes => self.in_parentheses(|parser| parser.list(Self::route)).map(OptionValue::Routes),
        }
    }

    fn route(&mut self) -> Parsed<Vec<String>> {
        match self.sees("(") {
            true => self.in_parentheses(|parser| parser.list(Self::quoted_name)),
            false => Ok(vec![self.quoted_name()?]),
        }
    }
}
