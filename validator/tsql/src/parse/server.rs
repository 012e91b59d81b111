//! The statements around a group: databases, backups, endpoints, logins and the session.

use callboard_sim::model::time::Millis;

use super::{Parsed, Parser};
use crate::statement::{HadrAction, Statement};
use crate::tokens::{Kind, Token};

/// The options of a session that do not change what callboard answers.
const SESSION_OPTIONS: &str =
    "NOCOUNT XACT_ABORT ARITHABORT ANSI_NULLS ANSI_PADDING ANSI_WARNINGS QUOTED_IDENTIFIER LOCK_TIMEOUT";

fn has(tokens: &[Token], word: &str) -> bool {
    tokens.iter().any(|token| token.is(word))
}

/// Returns the `value` of `keyword = value`.
fn value_of<'a>(tokens: &'a [Token], keyword: &str) -> Option<&'a Token> {
    tokens.windows(3).find(|three| three[0].is(keyword) && three[1].is("=")).map(|three| &three[2])
}

impl<'a> Parser<'a> {
    pub(super) fn server_statement(&mut self) -> Parsed<Option<Statement>> {
        Ok(Some(if self.eat("ALTER DATABASE") {
            return self.alter_database();
        } else if self.eat("CREATE DATABASE") {
            let database = self.identifier()?;
            self.clauses();
            Statement::CreateDatabase(database)
        } else if self.eat("DROP DATABASE") {
            Statement::DropDatabase { if_exists: self.eat("IF EXISTS"), database: self.identifier()? }
        } else if ["BACKUP DATABASE", "BACKUP LOG", "RESTORE DATABASE", "RESTORE LOG"]
            .iter()
            .any(|it| self.sees(it))
        {
            self.backup_or_restore()?
        } else if self.sees("CREATE ENDPOINT") || self.sees("ALTER ENDPOINT") {
            return self.endpoint();
        } else if self.eat("CREATE LOGIN") {
            let login = self.identifier()?;
            return Ok(has(self.clauses(), "WINDOWS").then_some(Statement::CreateLogin(login)));
        } else if self.eat("ALTER LOGIN") {
            let login = self.identifier()?;
            let switch = self.next_if(|token| token.is_any("ENABLE DISABLE"));
            return Ok(switch.map(|word| Statement::AlterLogin { login, is_enabled: word.is("ENABLE") }));
        } else if self.sees("GRANT") || self.sees("REVOKE") {
            return self.permit();
        } else if self.eat("USE") {
            Statement::Use(self.identifier()?)
        } else if self.eat("WAITFOR DELAY") {
            Statement::Wait(self.delay()?)
        } else if self.eat("SET TRANSACTION ISOLATION LEVEL")
            || self.eat("SET") && self.next_if(|token| token.is_any(SESSION_OPTIONS)).is_some()
        {
            self.clauses();
            Statement::SetSessionOption
        } else {
            return Ok(None);
        }))
    }

    /// Takes the rest of a statement, of which only single words matter.
    fn clauses(&mut self) -> &'a [Token] {
        let all = self.rest;
        self.skip_rest("");
        &all[..all.len() - self.rest.len()]
    }

    fn alter_database(&mut self) -> Parsed<Option<Statement>> {
        let database = self.identifier()?;
        if self.eat("SET RECOVERY") {
            let model = self.next_if(|token| token.is_any("FULL SIMPLE BULK_LOGGED"));
            let is_full = model.ok_or_else(|| self.expected("a recovery model"))?.is("FULL");
            self.clauses();
            return Ok(Some(Statement::SetRecovery { database, is_full }));
        }
        if !self.eat("SET") || !self.eat("HADR") {
            return Ok(None);
        }
        let plain =
            [("OFF", HadrAction::Off), ("SUSPEND", HadrAction::Suspend), ("RESUME", HadrAction::Resume)];
        let action = match plain.into_iter().find(|(word, _)| self.eat(word)) {
            Some((_, action)) => action,
            None if self.eat("AVAILABILITY GROUP =") => HadrAction::Join(self.identifier()?),
            None => return Err(self.expected("`AVAILABILITY GROUP =`, `OFF`, `SUSPEND` or `RESUME`")),
        };
        Ok(Some(Statement::SetHadr { database, action }))
    }

    fn backup_or_restore(&mut self) -> Parsed<Statement> {
        let [is_backup, is_log] =
            ["BACKUP", "LOG"].map(|word| self.next().is_some_and(|token| token.is(word)));
        let (database, clauses) = (self.identifier()?, self.clauses());
        match is_backup {
            true if !has(clauses, "TO") => Err(self.expected("`TO`")),
            true => Ok(Statement::Backup { database, is_log }),
            false => {
                let recovers = !has(clauses, "NORECOVERY") && !has(clauses, "STANDBY");
                Ok(Statement::Restore { database, is_log, recovers })
            }
        }
    }

    fn endpoint(&mut self) -> Parsed<Option<Statement>> {
        let is_new = self.eat("CREATE ENDPOINT") || !self.eat("ALTER ENDPOINT");
        let (name, clauses) = (self.identifier()?, self.clauses());
        let is_started = value_of(clauses, "STATE").map(|state| state.is("STARTED"));
        if !is_new {
            return Ok(is_started.map(|is_started| Statement::AlterEndpoint { name, is_started }));
        }
        let port = value_of(clauses, "LISTENER_PORT").and_then(|port| port.text.parse().ok());
        // Management Studio writes the second form.
        let is_for_groups = has(clauses, "DATABASE_MIRRORING") || has(clauses, "DATA_MIRRORING");
        Ok(is_for_groups.then_some(Statement::CreateEndpoint {
            name,
            port,
            is_started: is_started == Some(true),
        }))
    }

    fn permit(&mut self) -> Parsed<Option<Statement>> {
        let is_granted = self.next().is_some_and(|token| token.is("GRANT"));
        let permissions = self.list(|parser| {
            let is_part = |token: &Token| token.kind == Kind::Word && !token.is_any("ON TO FROM");
            let words: Vec<&str> =
                std::iter::from_fn(|| parser.next_if(is_part)).map(|it| &*it.text).collect();
            Ok(words.join(" ").to_uppercase())
        })?;
        let endpoint = self.eat("ON ENDPOINT ::").then(|| self.identifier()).transpose()?;
        if self.next_if(|token| token.is_any("TO FROM")).is_none() {
            return Ok(None);
        }
        let login = self.identifier()?;
        if self.eat("AS") {
            self.identifier()?;
        }
        Ok(Some(Statement::Permit { permissions, endpoint, login, is_granted }))
    }

    /// Reads `'hh:mm'`, `'hh:mm:ss'` or `'hh:mm:ss.mmm'`.
    fn delay(&mut self) -> Parsed<Millis> {
        let text = self.text()?;
        let (time, fraction) = text.split_once('.').unwrap_or((&text, ""));
        let parts: Option<Vec<u8>> = time.split(':').map(|part| part.parse().ok()).collect();
        match (parts.as_deref(), format!("{fraction:0<3}").parse::<u64>()) {
            (Some(parts @ ([0..24, 0..60] | [0..24, 0..60, 0..60])), Ok(millis @ 0..1000)) => {
                let units = parts.iter().zip([3_600_000, 60_000, 1000]);
                Ok(Millis(units.map(|(part, unit)| u64::from(*part) * unit).sum::<u64>() + millis))
            }
            _ => Err(self.error("a delay is written as 'hh:mm:ss'".to_owned())),
        }
    }
}
